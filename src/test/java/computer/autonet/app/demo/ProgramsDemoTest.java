package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.progress.Screen;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class ProgramsDemoTest {
    @Test
    void prog10Prog22TradersGoOnAfterTheirNodeWasKilledAndAModelIsAsked(@TempDir Path folder) throws Exception {
        var said = new ByteArrayOutputStream();
        var demo = new ProgramsDemo(
                1,
                folder,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                new Screen(new PrintStream(said, true, StandardCharsets.UTF_8), false, () -> {}));
        ProgramsDemo.Result result = demo.run();
        demo.print(result);
        assertThat(result.holds()).isTrue();
        assertThat(result.supply()).isEqualTo(1_000_000);
        assertThat(result.trades()).isPositive();
        assertThat(result.market().bought()).isEqualTo(ProgramsDemo.PURCHASES);
        assertThat(result.market().right()).isGreaterThan(ProgramsDemo.PURCHASES / 2);
        assertThat(result.digits().shown()).isEqualTo(2 * ProgramsDemo.IMAGES);
        assertThat(result.digits().right())
                .as("digits that a model read after one round")
                .isGreaterThan(ProgramsDemo.IMAGES);
        assertThat(said.toString(StandardCharsets.UTF_8))
                .contains("the node is killed", "16 orders to buy, 16 to sell", "found right");
    }
}
