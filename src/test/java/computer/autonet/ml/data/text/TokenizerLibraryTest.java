package computer.autonet.ml.data.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.data.DataException;
import computer.autonet.testkit.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real loader refuses a copy of the tokenizer's library that asks for a glibc that does not exist. */
@Tag("integration")
final class TokenizerLibraryTest {
    /** Loads twice, because the JVM reports a failed class initialisation differently the second time. */
    public static void main(String[] arguments) {
        for (int i = 0; i < 2; i++) {
            try {
                new TextTokenizer(new byte[0], TextTokenizer.MAX_TOKENS).close();
            } catch (DataException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    private static String load(Path cache) throws Exception {
        return Subprocess.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-DDJL_CACHE_DIR=" + cache,
                "-cp",
                System.getProperty("java.class.path"),
                TokenizerLibraryTest.class.getName()));
    }

    @Test
    void anOldGlibcIsNamedInsteadOfNoexec(@TempDir Path cache) throws Exception {
        assumeTrue(System.getProperty("os.name").equals("Linux"), "the test needs Linux");
        assertThat(load(cache)).doesNotContain("native library");
        Path unpacked;
        try (Stream<Path> files = Files.walk(cache)) {
            unpacked = files.filter(file -> file.endsWith("libtokenizers.so"))
                    .findFirst()
                    .orElseThrow();
        }
        String library = Files.readString(unpacked, ISO_8859_1);
        assertThat(Pattern.compile("GLIBC_2\\.(\\d+)").matcher(library).results())
                .extracting(match -> Integer.valueOf(match.group(1)))
                .as("the newest version that it needs is the documented one")
                .contains(34)
                .allMatch(minor -> minor <= 34);
        Files.writeString(unpacked, library.replace("GLIBC_2.34", "GLIBC_9.34"), ISO_8859_1);

        String output = load(cache);
        assertThat(output.lines().filter(line -> line.startsWith("MODEL_UNSUPPORTED")))
                .as(output)
                .hasSize(2)
                .allSatisfy(line -> assertThat(line)
                        .contains("GLIBC_9.34' not found", "glibc 2.34 or later")
                        .doesNotContain("noexec"));
    }
}
