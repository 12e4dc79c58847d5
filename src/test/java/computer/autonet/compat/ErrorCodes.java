package computer.autonet.compat;

import computer.autonet.adapter.journal.JournalException;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.process.Code;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the error codes in the sources. A place that only compares a code does not count. */
final class ErrorCodes {
    private static final String CODE = "([A-Z][A-Z_]{2,}[A-Z])";
    private static final Pattern MESSAGE = Pattern.compile("[\"'`]" + CODE + ": ");
    private static final Pattern LITERAL = Pattern.compile("\"" + CODE + "\"");
    private static final Pattern SDK_ERROR =
            Pattern.compile("(?:Error\\(|refused\\(|parse_error\\(\\w+,)\\s*" + LITERAL);
    private static final Pattern OPENAI_ERROR = Pattern.compile("new ApiError\\(\\s*\\w+,\\s*\"([a-z_]+)\"");

    /** Java code creates errors in many ways, so every upper-case literal counts unless it follows this or is {@link #NO_CODE}. */
    private static final Pattern OTHER_USE = Pattern.compile(
            "(?:paramLabel =|defaultValue =|\\bcase|(?:equals\\w*|sWith|contains|List\\.of|Set\\.of|getenv|Property)\\()"
                    + "\\s*(?:\"[\\w.]+\",\\s*)*$");

    /** Environment variables, and words of file formats, protocols, kernels and screens. */
    private static final Pattern NO_CODE = Pattern.compile(
            "(ATEN|AUTONET|CL|DJL|HF|HUGGING|HUGGINGFACE|MKL|OMP|ONEDNN|SAME|SSL|XDG)_.*|.*_PROXY|PYTHON[A-Z]+"
                    + "|ACCEPT|ACCEPTED|ATND|ATNP|AUTOSNAP|BRANCH_LEQ|CAUSAL_LM|CERTIFICATE|COMPATIBLE|DATA|ESLU|GELU|HOME|HOST|IDAT|IEND|IHDR"
                    + "|INPUT|LEAF|LORA|MODEL|MODEL_DIR|NEON|NOTSET|NULL|OTHER|OTHERWISE|PATCH|PATH|PATRICIA|PID_FILE|PKIX|PORT|POST|PROMPT"
                    + "|ACROSS|CUDA|DOWN|OCTETS|REJECT|UNSURE|USERPROFILE|VALID|WRONG");

    private static final int CONTEXT_CHARACTERS = 200;

    private ErrorCodes() {}

    /** Lines of {@code PART CODE}, so that an SDK's code cannot hide the loss of the program's. */
    static Set<String> inSources() throws IOException, ClassNotFoundException {
        Set<String> lines = new TreeSet<>();
        Path java = Path.of("src/main/java/computer/autonet");
        List<Object> constants = new ArrayList<>(List.of(Code.values()));
        constants.addAll(EnumSet.complementOf(EnumSet.of(IdStatus.ACTIVE)));
        Stream.of(JournalException.Reason.values()).forEach(reason -> constants.add("JOURNAL_" + reason));
        for (Path file : files(java.toString())) {
            String source = Files.readString(file);
            inJava(source).forEach(code -> lines.add("program " + code));
            matches(OPENAI_ERROR, source).forEach(code -> lines.add("openai " + code));
            if (source.contains("enum Reason") && source.contains("super(reason")) {
                String name =
                        java.relativize(file).toString().replace(".java", "").replace(File.separatorChar, '.');
                constants.addAll(List.of(
                        Class.forName("computer.autonet." + name + "$Reason", false, ErrorCodes.class.getClassLoader())
                                .getEnumConstants()));
            }
        }
        constants.forEach(code -> lines.add("program " + code));
        addScripts(lines, "python", "sdk/python/src");
        addScripts(lines, "typescript", "sdk/typescript/src");
        addScripts(lines, "scripts", "autonet", "deploy", "k8s", "src/main/c/build");
        return lines;
    }

    static Stream<String> inJava(String source) {
        Stream<String> literals = LITERAL.matcher(source)
                .results()
                .filter(found -> !OTHER_USE
                        .matcher(source)
                        .region(Math.max(0, found.start() - CONTEXT_CHARACTERS), found.start())
                        .find())
                .map(found -> found.group(1));
        return Stream.concat(literals, matches(MESSAGE, source))
                .filter(NO_CODE.asMatchPredicate().negate());
    }

    private static void addScripts(Set<String> lines, String part, String... roots) throws IOException {
        for (String root : roots) {
            for (Path file : files(root)) {
                String source = Files.readString(file, StandardCharsets.ISO_8859_1);
                Stream.concat(matches(MESSAGE, source), matches(SDK_ERROR, source))
                        .filter(code -> !code.equals("CODE"))
                        .forEach(code -> lines.add(part + " " + code));
            }
        }
    }

    private static Stream<String> matches(Pattern pattern, String source) {
        return pattern.matcher(source).results().map(found -> found.group(1));
    }

    /** Leaves out tests and generated files. */
    private static List<Path> files(String root) throws IOException {
        try (Stream<Path> files = Files.walk(Path.of(root))) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().matches(".*/(tests|target|gen|v1|__pycache__|[^/]*egg-info)/.*"))
                    .toList();
        }
    }
}
