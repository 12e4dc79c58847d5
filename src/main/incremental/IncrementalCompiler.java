import com.sun.source.util.JavacTask;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.Parameterizable;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.util.Elements;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/**
 * Compiles changed source files against the last build, and installs their classes if no other file can be affected. The script
 * {@code build} beside it finds the files, and documents the exit status.
 *
 * <p>Arguments: a file that lists the sources, a file with the class path, the class folder, the Maven compiler's status folder, and
 * the jar to update or an empty string.
 */
public final class IncrementalCompiler {
    private static final int COMPILE_ERROR = 1;
    private static final int NEEDS_MAVEN = 3;
    /** Beyond this, as after a change of branch, some signature has probably changed, and the attempt would only cost time. */
    private static final int MAX_FILES = 200;

    private static final List<Path> SOURCE_ROOTS = List.of(Path.of("src/main/java"), Path.of("src/test/java"));
    /** The options of pom.xml that decide the class files' bytes. */
    private static final String OPTIONS =
            "--release 17 -g -parameters -encoding UTF-8 -XDstringConcat=inline --add-modules=jdk.incubator.vector";

    private final JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
    private final List<Path> sources;
    private final String classPath;
    private final Path staging;

    private IncrementalCompiler(List<Path> sources, String classPath, Path staging) {
        this.sources = sources;
        this.classPath = classPath;
        this.staging = staging;
    }

    public static void main(String[] args) {
        try {
            System.exit(run(args));
        } catch (IOException | RuntimeException e) {
            System.err.println("the changed files cannot be compiled alone: " + e);
            System.exit(NEEDS_MAVEN);
        }
    }

    private static int run(String[] args) throws IOException {
        Path list = Path.of(args[0]);
        List<Path> sources = Files.readAllLines(list).stream().map(Path::of).toList();
        String classPath = Files.readString(Path.of(args[1])).strip();
        if (sources.size() > MAX_FILES
                || Stream.of(classPath.split(File.pathSeparator)).map(Path::of).anyMatch(Files::notExists)) {
            return NEEDS_MAVEN;
        }
        var compiler = new IncrementalCompiler(sources, classPath, list.resolveSibling("staging"));
        if (!compiler.compile()) {
            return COMPILE_ERROR;
        }
        if (compiler.affectsOtherFiles()) {
            return NEEDS_MAVEN;
        }
        compiler.tellMaven(Path.of(args[3]));
        compiler.install(Path.of(args[2]));
        if (!args[4].isEmpty()) {
            try (FileSystem jar = FileSystems.newFileSystem(Path.of(args[4]))) {
                compiler.install(jar.getPath("/"));
                // For "build discard".
                Files.writeString(jar.getPath("META-INF/autonet-incremental"), "");
            }
        }
        System.err.println("compiled " + sources.size() + (sources.size() == 1 ? " changed file" : " changed files"));
        return 0;
    }

    private static List<String> options(String path) {
        var options = new ArrayList<>(List.of(OPTIONS.split(" ", -1)));
        options.addAll(List.of("-proc:none", "-implicit:none", "-sourcepath", "", "-cp", path));
        return options;
    }

    private boolean compile() throws IOException {
        try (Stream<Path> leftovers = Files.walk(Files.createDirectories(staging))) {
            for (Path path : leftovers.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
        List<String> options = options(classPath);
        options.addAll(List.of("-d", Files.createDirectories(staging).toString()));
        var messages = new StringWriter();
        try (var files = javac.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            if (javac.getTask(messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call()) {
                return true;
            }
        }
        System.err.print(messages);
        return false;
    }

    /** A class that no other file names, such as a test, may change freely. A new class must not hide one that others use. */
    private boolean affectsOtherFiles() throws IOException {
        List<String> names =
                sources.stream().map(IncrementalCompiler::internalName).toList();
        for (String file : stagedFiles()) {
            if (!names.contains(file.replaceFirst("[$.].*", ""))) {
                return true;
            }
        }
        Elements before = classesOn(classPath);
        Elements after = classesOn(staging + File.pathSeparator + classPath);
        for (Path source : sources) {
            if (!Files.exists(staging.resolve(internalName(source) + ".class"))) {
                return true;
            }
            String name = internalName(source).replace('/', '.');
            TypeElement old = before.getTypeElement(name);
            TypeElement current = after.getTypeElement(name);
            if ((old == null || !signature(old).equals(signature(current)))
                    && isNamedOutside(current.getSimpleName().toString(), old == null ? sources : List.of(source))) {
                System.err.println("a signature or constant of " + name + " changed, so everything is compiled");
                return true;
            }
        }
        return false;
    }

    private Elements classesOn(String path) {
        return ((JavacTask) javac.getTask(null, null, ignored -> {}, options(path), null, null)).getElements();
    }

    /** Everything about a declaration on which the compilation of another file can depend. */
    private static String signature(Element element) {
        List<Object> parts = new ArrayList<>(List.of(
                element.getKind(), element.getModifiers(), element, element.asType(), element.getAnnotationMirrors()));
        if (element instanceof Parameterizable generic) {
            generic.getTypeParameters().forEach(parameter -> parts.add(parameter.getBounds()));
        }
        if (element instanceof VariableElement field) {
            parts.addAll(Arrays.asList(field.getConstantValue() == null, field.getConstantValue()));
        } else if (element instanceof ExecutableElement method) {
            parts.addAll(Arrays.asList(method.getThrownTypes(), method.getDefaultValue()));
        } else if (element instanceof TypeElement type) {
            parts.addAll(List.of(type.getSuperclass(), type.getInterfaces(), type.getPermittedSubclasses()));
            // A private class counts, because a visible one can inherit from it.
            type.getEnclosedElements().stream()
                    .filter(member -> member instanceof TypeElement
                            || !member.getModifiers().contains(Modifier.PRIVATE))
                    .map(IncrementalCompiler::signature)
                    .sorted()
                    .forEach(parts::add);
        }
        return parts.toString();
    }

    private static boolean isNamedOutside(String simpleName, List<Path> own) throws IOException {
        Pattern word = Pattern.compile("\\b" + Pattern.quote(simpleName) + "\\b");
        for (Path root : SOURCE_ROOTS) {
            for (Path file : filesBelow(root)) {
                if (file.toString().endsWith(".java") && !own.contains(file)) {
                    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
                    if (text.contains(simpleName) && word.matcher(text).find()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    /** Maven's next build then deletes these classes, and compiles everything with its static checks. */
    private void tellMaven(Path status) throws IOException {
        Files.writeString(status.resolve("inputFiles.lst"), "");
        Path created = status.resolve("createdFiles.lst");
        var unlisted = new ArrayList<>(stagedFiles());
        unlisted.removeAll(Files.readAllLines(created));
        Files.write(created, unlisted, StandardOpenOption.APPEND);
    }

    private void install(Path root) throws IOException {
        for (Path source : sources) {
            Path type = root.resolve(internalName(source));
            try (var nested = Files.newDirectoryStream(
                    Files.createDirectories(type.getParent()), type.getFileName() + "$*.class")) {
                for (Path stale : nested) {
                    Files.delete(stale);
                }
            }
        }
        for (String file : stagedFiles()) {
            Files.copy(staging.resolve(file), root.resolve(file), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<String> stagedFiles() throws IOException {
        return filesBelow(staging).stream()
                .map(file -> staging.relativize(file).toString())
                .toList();
    }

    private static List<Path> filesBelow(Path root) throws IOException {
        if (!Files.isDirectory(root)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    /** For {@code src/main/java/p/A.java}, {@code p/A}. */
    private static String internalName(Path source) {
        return source.subpath(3, source.getNameCount()).toString().replaceFirst("[.]java$", "");
    }
}
