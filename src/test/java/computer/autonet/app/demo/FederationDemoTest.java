package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.folder.ModelFolder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@Tag("computing")
@Timeout(180)
class FederationDemoTest {
    @TempDir
    Path folder;

    @Test
    void everyMemberGainsFromTheJointModelEvenTheOneThatDropsOut() throws Exception {
        var printed = new ByteArrayOutputStream();
        var screen = new Screen(new PrintStream(printed, true, StandardCharsets.UTF_8), false, () -> {});
        var demo = new FederationDemo(1, folder, screen);
        FederationDemo.Result result = demo.run();
        demo.print(result);

        assertThat(result.identicalModels()).isTrue();
        assertThat(result.members())
                .hasSize(5)
                .allSatisfy(member -> assertThat(member.together()).isGreaterThan(member.alone() + 0.15));
        assertThat(ModelFolder.holdsModel(Path.of(result.model()))).isTrue();
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("drops out", "went ahead without");
    }
}
