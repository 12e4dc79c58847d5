package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.Safeguards;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SafeguardOptionsTest {
    private static final Law LAW = KnownVersions.latest();

    private static Optional<String> warning(long reward, Safeguards safeguards) {
        var terms = new ProjectTerms(
                "stripes",
                new TrainingPlan(Town.MODEL, 7, 24, 16, 500_000, 2).toRecipe(),
                BlobId.of(new byte[0]),
                1,
                Amount.ofTokens(reward),
                3,
                3,
                1,
                List.of(),
                1,
                PhaseTimes.each(60_000),
                false);
        return SafeguardOptions.stakeWarning(terms.with(safeguards), LAW);
    }

    @Test
    void force05TheOwnerIsWarnedAboveNineHundredTokensPerSeat() {
        Safeguards usual = Safeguards.usual(LAW, false);
        assertThat(warning(2_700, usual)).isEmpty();
        assertThat(warning(5_400, usual).orElseThrow()).contains("instead of 500", "--no-forced-errors");
        assertThat(warning(5_400, Safeguards.NONE)).isEmpty();
    }
}
