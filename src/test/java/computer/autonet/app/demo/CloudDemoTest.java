package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.progress.Screen;
import computer.autonet.testkit.TestWorkloads;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cloud demo, with the shipped example and a freshly trained model. */
@Tag("faults")
class CloudDemoTest {
    @Test
    void theModelServerHealsRefusesAChangedBitAndIsBilled(@TempDir Path folder) throws Exception {
        CloudDemo.Result result =
                new CloudDemo(folder, new Screen(System.out, false, () -> {})).run(TestWorkloads.sandbox());
        assertThat(result.answer()).contains("\"label\": \"Gentoo\"").isEqualTo(result.answerAfterHealing());
        assertThat(result.refusal()).contains("TAMPERED: segment 0 of the archive in the cache");
        assertThat(result.paid()).isPositive();
        assertThat(result.holds()).isTrue();
    }
}
