package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class NewProjectOptionsTest {
    private static final Law LAW = KnownVersions.latest();

    /** 64 tokens through 135 million parameters. */
    private static final long LANGUAGE_MODEL_COST = 64 * 135_000_000L;

    private static ProjectTerms terms(long costPerExample, String... flags) {
        var schema = new ExampleSchema(new ExampleSchema.Tokens(49_152, 64), new ExampleSchema.NextToken());
        var model = new ModelManifest("llama", schema, Map.of(), Map.of(), Map.of(), 460_800, costPerExample);
        var start = new NewProjectOptions.StartingPoint(
                new TrainingPlan(model, 1, 24, 2, 4_000), BlobId.of(new byte[1]), List.of(), blob -> List.of());
        return CommandLine.populateCommand(new NewProjectOptions(), flags)
                .terms(start, List.of(), Amount.ofTokens(100), LAW, note -> {});
    }

    @Test
    void theDefaultDeadlineGrowsOnlyForAModelThatWouldBeRefused() {
        assertThat(terms(1_000_000, "--name=small").phases().sealMillis()).isEqualTo(60_000);
        assertThat(terms(LANGUAGE_MODEL_COST, "--name=large").unfit(LAW)).isEmpty();
        assertThat(terms(LANGUAGE_MODEL_COST, "--name=hurried", "--phase-seconds=60")
                        .unfit(LAW))
                .isPresent();
    }
}
