package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.file.PathNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Keeps out code that works only on Linux. Error Prone already forbids the default charset. */
class PortableCodeTest {
    private static final String LINUX_ONLY =
            "adapter/sandbox/|adapter/cassandra/|adapter/chain/Anvil|app/demo/CloudDemo";
    private static final Map<String, String> SOURCES = new TreeMap<>();

    /**
     * @param example code that the rule must find
     * @param allowed a pattern for the start of the paths that are exempt
     * @param forbidden patterns, each of which is fast if it starts with a literal
     */
    record Ban(String alternative, String example, String allowed, List<Pattern> forbidden) {
        Ban(String alternative, String example, String allowed, String... forbidden) {
            this(
                    alternative,
                    example,
                    allowed,
                    Stream.of(forbidden).map(Pattern::compile).toList());
        }

        boolean finds(String code) {
            return forbidden.stream().anyMatch(pattern -> pattern.matcher(code).find());
        }
    }

    static List<Ban> bans() {
        return List.of(
                new Ban(
                        "use WholeFile.sync",
                        "FileChannel.open(folder, READ)) { names.force(true)",
                        "port/file/WholeFile",
                        "FileChannel\\.open\\(([^{;]*READ|\\w+)\\)\\) \\{\\s*\\w+\\.force"),
                new Ban(
                        "use FileAccess or WholeFile.ownerOnly",
                        "Files.getPosixFilePermissions(file)",
                        "port/file/FileAccess|port/file/FileStamp|terminal/output/StandardOutput",
                        "PosixFile",
                        "\"unix:",
                        "\"posix:"),
                new Ban(
                        "use Renames.move",
                        "Files.move(draft, file)",
                        "port/file/Renames",
                        "Files\\.move\\(",
                        "renameTo\\("),
                new Ban(
                        "use Folders.link",
                        "Files.createSymbolicLink(a, b)",
                        "port/file/Folders",
                        "Files\\.create(Symbolic)?Link"),
                new Ban(
                        "read the file: Windows cannot delete a mapped one",
                        "MapMode.READ_ONLY",
                        "ml/weights/Safetensors|port/file/DerivedFile",
                        "MapMode"),
                new Ban(
                        "use OwnedFile: Windows cannot read a locked file",
                        "FileChannel c = open(); c.lock();",
                        "port/file/OwnedFile|audit/BackupSeries|adapter/keystore/PrivateFile|service/migrate/|ml/.*/(TorchLibrary|LedgerFiles|HubCache)",
                        "FileChannel(?s:.{0,400})\\.(tryL|l)ock\\("),
                new Ban(
                        "use PathNames.portable",
                        "root.relativize(file).toString()",
                        "port/file/PathNames",
                        "relativize\\(\\w+\\)\\s*\\.toString"),
                new Ban(
                        "sort with PathNames::compare",
                        "Files.list(root)) { return files.sorted()",
                        "(?!ml/)",
                        "Files(\\.list|\\.walk)?\\([^;]*\\.sorted\\(\\)"),
                new Ban(
                        "use PathNames: the text may be no valid path",
                        "Files.exists(Path.of(name))",
                        "port/file/PathNames",
                        "Files\\.(exists|isDirectory|isRegularFile)\\(Path\\.of\\(\\w+\\)",
                        "startsWith\\(\"\\?\"\\)"),
                new Ban(
                        "use JsonMappers.pretty or PRETTY_JSON",
                        "tree.toPrettyString()",
                        "support/JsonMappers",
                        "toPrettyString",
                        "PrettyPrinter",
                        "INDENT_OUTPUT"),
                new Ban(
                        "write \\n",
                        "System.lineSeparator()",
                        "app/|cli/|terminal/|service/log/",
                        "lineSeparator",
                        "newLine\\(\\)",
                        "%n"),
                new Ban("use UTF-8", "Charset.defaultCharset()", "app/LauncherContract", "defaultCharset"),
                new Ban(
                        "use a Java API, or OperatingSystem.requireLinux",
                        "Path.of(\"/proc/self\")",
                        "terminal/(output/StandardOutput|OutputFile)|cli/pipe/PipeCall|ml/training/SignalChaining",
                        "Path\\.of\\(\"/(proc|dev|sys|tmp|bin)\\b"),
                new Ban(
                        "use a Java API, or OperatingSystem.requireLinux",
                        "new ProcessBuilder(\"stty\")",
                        "cli/node/(Cassandra|Test)Command|service/node/SiblingJvm",
                        "new ProcessBuilder",
                        "getRuntime\\(\\)\\.exec"),
                new Ban("use a shutdown hook", "new Signal(\"HUP\")", "cli/node/SecondSignal", "new Signal\\("),
                new Ban(
                        "use Program.word",
                        "replace(\"'\", \"'\\\\''\")",
                        "terminal/Program",
                        Pattern.quote("'\\\\''")),
                new Ban(
                        "load it in NativeLibrary, with a fallback in Java",
                        "System.load(file)",
                        "ml/tensor/kernel/NativeLibrary",
                        "System\\.load"));
    }

    private static List<Path> walk(String folder) throws IOException {
        try (Stream<Path> paths = Files.walk(Path.of(folder))) {
            return paths.toList();
        }
    }

    @BeforeAll
    static void readSources() throws IOException {
        String root = "src/main/java/computer/autonet/";
        for (Path file : walk(root)) {
            if (Files.isRegularFile(file)) {
                SOURCES.put(PathNames.portable(file).substring(root.length()), Files.readString(file));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("bans")
    void eachDifferenceBetweenSystemsIsHandledInItsOwnPlace(Ban ban) {
        Pattern exempt = Pattern.compile(LINUX_ONLY + "|" + ban.allowed());

        assertThat(ban.finds(ban.example())).as(ban.example()).isTrue();
        assertThat(SOURCES.entrySet().stream()
                        .filter(source -> !exempt.matcher(source.getKey()).lookingAt() && ban.finds(source.getValue()))
                        .map(Map.Entry::getKey))
                .as("files with code like %s; %s", ban.example(), ban.alternative())
                .isEmpty();
    }

    @Test
    void thePythonPackageNeedsNoPosixModuleAndWritesNoTextWithTheSystemsLineEnds() throws IOException {
        for (Path file : walk("sdk/python/src/autonet")) {
            if (file.toString().endsWith(".py")) {
                assertThat(Files.readString(file))
                        .as(file.toString())
                        .doesNotContainPattern(
                                "(?m)^import (fcntl|pwd|resource|termios)|\"/proc/|killpg|SIGKILL|write_text|read_text\\(\\)");
            }
        }
    }

    @Test
    void sourcesAndClassesFitOnADiskOfWindowsOrMacos() throws IOException {
        List<String> names = new ArrayList<>();
        for (String folder :
                List.of("src/main", "src/test/java", "src/test/resources", "docs", "examples", "target/classes")) {
            walk(folder).forEach(path -> names.add(PathNames.portable(path).toLowerCase(Locale.ROOT)));
        }

        assertThat(names).allMatch(PathNames::isValidOnWindows).doesNotHaveDuplicates();
    }
}
