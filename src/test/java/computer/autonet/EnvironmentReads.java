package computer.autonet;

import computer.autonet.ml.training.cpu1.Pins;
import computer.autonet.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the environment variables that the sources read by name. Names are in upper case, because proxy variables have both. */
final class EnvironmentReads {
    static final String TESTS = "tests";

    private record Part(String name, String paths) {}

    /** The first part that matches a file's path is the file's. */
    private static final List<Part> PARTS = List.of(
            new Part(TESTS, "(src/test|\\.ci|contracts)/.*|.*/tests/.*"),
            new Part("launcher", "autonet|deploy/wheels/autonet_runtime/.*"),
            new Part("Python SDK", "sdk/python/.*"),
            new Part("TypeScript SDK", "sdk/typescript/.*"),
            new Part("program", "src/main/(java|resources)/.*(?<!/build)"),
            new Part("examples", "(docs|examples)/.*"),
            new Part("build", ".*"));

    /** Recordings of releases, and the files that only describe reads. */
    private static final Pattern SKIPPED =
            Pattern.compile("src/test/resources/(compat|logs)/.*|.*/Environment(Reads|ReferenceTest)\\.java");

    private static final Pattern TEXT_FILE = Pattern.compile(".*(/|^)[^/.]+(\\.(java|py|ts|mjs|sh|conf|xml))?");
    private static final String NAME = "([A-Z][A-Z0-9_]+|[a-z]+_proxy)";
    private static final Pattern QUOTED = Pattern.compile("[\"']" + NAME + "[\"']");
    private static final Pattern CONSTANT = Pattern.compile("String (\\w+) = \"" + NAME + "\";");

    /** Group 1 is a look-up's first argument. */
    private static final Pattern LOOKUP = Pattern.compile(
            "(?:getenv|(?:getenv\\(\\)|environ(?:ment)?|variables)\\s*\\.(?:get|getOrDefault|containsKey|setdefault))"
                    + "\\(\\s*([\"'\\w]+)");

    /** Group 1 holds the names that go to one of the product's helpers. */
    private static final Pattern HELPER =
            Pattern.compile("(?:variable[(,]|spelling\\(|VARIABLES =)((?:[^()\\];]|\\(\\))*(?:\\([^()]*)?)");

    private static final List<Pattern> IN_PRODUCT = Stream.of(
                    "\"((?:AUTONET|HF|HUGGING|HUGGINGFACE|XDG)_[A-Z0-9_]+)\"",
                    "\\$\\{env:" + NAME,
                    "environ\\[[\"']" + NAME + "[\"']](?! =[^=])",
                    "[\"']" + NAME + "[\"'] (?:not )?in os\\.environ",
                    "\\benv(?:\\.|\\[\")" + NAME + "\\b")
            .map(Pattern::compile)
            .toList();

    /** A variable that a test's script cannot do without comes from the test that starts it, so only one with a default counts. */
    private static final Pattern IN_TESTS = Pattern.compile("process\\.env\\." + NAME + " (?:\\?\\?|\\|\\|)");

    private static final Pattern IN_CONFIGURATION = Pattern.compile("\\$\\{(?:\\?|env\\.)?" + NAME + "[}:=]");
    private static final Pattern IN_SHELL = Pattern.compile("(?<!\\\\)\\$\\{?([A-Z][A-Z0-9_]+)\\b(:?[-+?])?");
    private static final Set<String> OF_SHELL_AND_AWK = Set.of("IFS", "NF", "PWD", "SECONDS");

    private EnvironmentReads() {}

    /** The parts of the project that read each variable. A node's settings are not among them. */
    static Map<String, Set<String>> inSources() throws IOException {
        Map<String, Set<String>> readers = new TreeMap<>();
        for (Path file : Checkout.files(
                "autonet", "pom.xml", ".ci", "contracts", "deploy", "docs", "examples", "k8s", "sdk", "src")) {
            String path = Checkout.name(file);
            if (TEXT_FILE.matcher(path).matches() && !SKIPPED.matcher(path).matches()) {
                String source = Files.readString(file, StandardCharsets.ISO_8859_1);
                in(path, source)
                        .forEach(name -> readers.computeIfAbsent(name, absent -> new TreeSet<>())
                                .add(part(path)));
            }
        }
        Pins.required()
                .keySet()
                .forEach(name ->
                        readers.computeIfAbsent(name, absent -> new TreeSet<>()).add("program"));
        return readers;
    }

    static Stream<String> in(String path, String source) {
        if (path.matches(".*\\.(java|py|ts|mjs)")) {
            return inCode(source, part(path).equals(TESTS)).map(name -> name.toUpperCase(Locale.ROOT));
        }
        if (path.matches(".*\\.(conf|xml)")) {
            return found(IN_CONFIGURATION, source);
        }
        return source.startsWith("#!") ? inShell(source) : Stream.empty();
    }

    private static String part(String path) {
        return PARTS.stream()
                .filter(part -> path.matches(part.paths()))
                .findFirst()
                .orElseThrow()
                .name();
    }

    private static Stream<String> inCode(String source, boolean test) {
        // Most files read nothing, and the patterns are slow.
        if (Stream.of("env", "ariable", "VARIABLE", "AUTONET_").noneMatch(source::contains)) {
            return Stream.empty();
        }
        Stream<String> lookups = found(LOOKUP, source)
                .flatMap(argument -> Stream.concat(
                        found(QUOTED, argument),
                        CONSTANT.matcher(source)
                                .results()
                                .filter(constant -> constant.group(1).equals(argument))
                                .map(constant -> constant.group(2))));
        if (test) {
            return Stream.concat(lookups, found(IN_TESTS, source));
        }
        Stream<String> helpers = found(HELPER, source)
                .flatMap(names -> names.contains("scheme + \"_proxy\"")
                        ? Stream.of("http_proxy", "https_proxy")
                        : found(QUOTED, names));
        String withoutWrites = source.replaceAll("\\.(put|remove)\\(\"\\w+\"|setEnvironment\\(.*", "");
        return Stream.of(lookups, helpers, IN_PRODUCT.stream().flatMap(pattern -> found(pattern, withoutWrites)))
                .flatMap(names -> names);
    }

    /** A variable that the script assigns counts only where it is expanded with a default. */
    private static Stream<String> inShell(String source) {
        return IN_SHELL.matcher(source)
                .results()
                .filter(use -> use.group(2) != null || !source.contains(use.group(1) + "="))
                .map(use -> use.group(1))
                .filter(name -> !OF_SHELL_AND_AWK.contains(name));
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }
}
