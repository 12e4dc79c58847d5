package computer.autonet.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("kubernetes")
class LauncherContractTest {
    @TempDir
    Path folder;

    @Test
    void argumentsAndOutputKeepTheLettersThatTheCodePageLacks() throws Exception {
        Path table = Files.writeString(folder.resolve("a+b 100%.csv"), "x,płeć\n" + "1,Zürich\n2,Łódź\n".repeat(20));
        String[] words = Stream.of("data", "inspect", table.toString(), "--label=płeć", "--json")
                .map(word -> URLEncoder.encode(word, UTF_8))
                .toArray(String[]::new);
        var flags = List.of("-Dautonet.percent-encoded=true", "-Dfile.encoding=Cp1252", "-Dstdout.encoding=Cp1252");

        try (Forked program = Forked.start(folder.resolve("out"), List.of(), List.of(), flags, words)) {
            assertThat(program.status(60)).as(program.text()).isZero();
            assertThat(program.text()).contains("płeć", "Zürich", "Łódź");
        }
    }

    @Test
    void theProgramEndsWithItsLauncher() throws Exception {
        Process launcher = new ProcessBuilder("cat").start();
        var flags = List.of("-Dautonet.launcher=" + launcher.pid());

        try (Forked program = Forked.start(folder.resolve("out"), List.of(), List.of(), flags, "--pipe=1", "0")) {
            launcher.destroy();
            assertThat(program.status(60)).isEqualTo(143);
        }
    }
}
