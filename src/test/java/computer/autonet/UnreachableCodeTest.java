package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Tables;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Every class, method and field is reached from a main method, the Java API, a configuration file or a test. */
class UnreachableCodeTest {
    private static final String ROOT = "computer/autonet/";
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern CLASS_NAME = Pattern.compile("computer\\.autonet\\.[\\w.$]+");

    /** The classes that docs/internals/extending.md has a model family build on. */
    private static final List<String> PLUGIN_BASES = List.of(
            "ml.model.CpuFamily",
            "ml.model.NeuralNetwork",
            "ml.model.Optimizer",
            "ml.model.ParameterLayout",
            "ml.model.TrainingLoop",
            "ml.tensor.Ops");

    /** Libraries create these by a name that our code puts into their settings. */
    private static final List<String> USED_BY_NAME =
            List.of("app/node/DatabaseTls", "gateway/http/MalformedHttp", "service/settings/MemberTls");

    private final CodeGraph graph = new CodeGraph();

    /** The text of each top-level class. */
    private final Map<String, String> sources = new HashMap<>();

    @Test
    void noInternalCodeIsUnreachable() throws IOException, ClassNotFoundException {
        List<String> product = load(SOURCES, Path.of("target/classes"));
        List<String> tests = load(Path.of("src/test/java"), Path.of("target/test-classes"));
        List<String> roots = new ArrayList<>(publicApi(product));
        roots.addAll(configuredClasses());
        USED_BY_NAME.forEach(
                name -> graph.withMembers(ROOT + name, Modifier::isPublic).forEach(roots::add));
        product.forEach(type -> roots.add(type + "#main([Ljava/lang/String;)V"));
        graph.constants().stream().filter(this::isNamedInSource).forEach(roots::add);
        tests.forEach(type -> graph.withMembers(type, access -> true).forEach(roots::add));

        assertThat(product).hasSizeGreaterThan(1_000);
        assertThat(unreachable(product, roots))
                .as("nothing uses these: delete them, or add their class to USED_BY_NAME if reflection does")
                .isEmpty();
    }

    static class Sample implements Runnable {
        int written;

        @Override
        public void run() {
            written = 1;
            Runnable later = this::called;
            later.run();
        }

        void called() {}

        void ping() {
            new Orphan().pong();
        }
    }

    static class Orphan extends Sample {
        void pong() {
            ping();
        }
    }

    @Test
    void aDeadCycleAndAnUnreadFieldAreFoundButNoCallback() throws IOException {
        String sample = Type.getInternalName(Sample.class);
        String orphan = Type.getInternalName(Orphan.class);
        for (String type : List.of(sample, orphan)) {
            graph.add(Files.readAllBytes(Path.of("target/test-classes", type + ".class")));
        }

        assertThat(unreachable(List.of(sample, orphan), List.of(sample)))
                .containsExactly(orphan, sample + "#ping()V", sample + "#written");
    }

    private List<String> unreachable(List<String> types, List<String> roots) {
        Set<String> reached = graph.reachableFrom(roots);
        return types.stream()
                .flatMap(type -> reached.contains(type)
                        ? graph.withMembers(type, access -> (access & Opcodes.ACC_SYNTHETIC) == 0)
                        : Stream.of(type))
                .filter(id -> !reached.contains(id))
                .sorted()
                .toList();
    }

    /** Adds the classes that have a source in this folder, which generated ones do not. */
    private List<String> load(Path sourceFolder, Path classFolder) throws IOException {
        List<String> types = new ArrayList<>();
        for (Path file : files(classFolder, ".*(?<!package-info)\\.class")) {
            String outer = outerClass(classFolder.relativize(file).toString().replace('\\', '/'));
            Path source = sourceFolder.resolve(outer + ".java");
            if (!sources.containsKey(outer) && Files.exists(source)) {
                sources.put(outer, Files.readString(source));
            }
            if (sources.containsKey(outer)) {
                types.add(graph.add(Files.readAllBytes(file)));
            }
        }
        return types;
    }

    private List<String> publicApi(List<String> product) throws ClassNotFoundException {
        Stream<String> names =
                product.stream().map(type -> type.substring(ROOT.length()).replace('/', '.'));
        return Stream.concat(PublicTypes.among(names).stream(), PLUGIN_BASES.stream())
                .flatMap(name -> graph.lineage(ROOT + name.replace('.', '/')))
                .flatMap(type ->
                        graph.withMembers(type, access -> (access & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0))
                .toList();
    }

    /** The classes in service and configuration files, with their constructors and setters. */
    private List<String> configuredClasses() throws IOException {
        List<String> roots = new ArrayList<>();
        for (Path file : files(Path.of("src/main/resources"), "computer\\..*|.*\\.(conf|xml)")) {
            CLASS_NAME
                    .matcher(Files.readString(file))
                    .results()
                    .flatMap(name -> graph.withMembers(name.group().replace('.', '/'), access -> true))
                    .filter(id -> id.matches("[^#]*(#(<init>|set[A-Z]).*)?"))
                    .forEach(roots::add);
        }
        return roots;
    }

    private boolean isNamedInSource(String constant) {
        String name = constant.substring(constant.indexOf('#') + 1);
        String outer = outerClass(constant);
        String own = Tables.at(sources, outer);
        String simpleName = outer.substring(outer.lastIndexOf('/') + 1);
        return own.indexOf(name) != own.lastIndexOf(name)
                || sources.values().stream()
                        .anyMatch(other -> other.contains(name) && other.contains(simpleName) && !other.equals(own));
    }

    private static String outerClass(String name) {
        return name.replaceFirst("[$#.].*", "");
    }

    private static List<Path> files(Path folder, String names) throws IOException {
        Predicate<String> matches = Pattern.compile(names).asMatchPredicate();
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> matches.test(file.getFileName().toString()))
                    .toList();
        }
    }
}
