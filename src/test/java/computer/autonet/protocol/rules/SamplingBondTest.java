package computer.autonet.protocol.rules;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.SamplingBond;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplingBondTest {
    private static final Law LAW = KnownVersions.latest();
    private static final BlobId BLOB = BlobId.of(new byte[1]);

    private static ProjectTerms terms(String reward, int samples) {
        return ProjectTerms.withOwnerData(
                "bond",
                new Recipe("mlp", 8, 8, 10, 1, 96, 32, 1_000, 4),
                BLOB,
                1,
                Amount.parseTokens(reward),
                3,
                3,
                3,
                PhaseTimes.each(60_000),
                samples,
                new OwnerData(List.of(BLOB), BLOB, Optional.empty(), false, false, Optional.empty(), Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"0.001,2", "100,2", "178,2", "179,3", "1000,12", "2000,23", "2100,0", "300000000000000000000,0"})
    void owned19WithAnyRewardTheSmallestEligibleStakeOutweighsTheForgeriesThatEscape(String reward, int samples) {
        ProjectTerms asked = terms(reward, 2);
        assertThat(new SamplingBond(asked, LAW).sufficientSamples()).isEqualTo(samples);
        assertThat(asked.unfit(LAW).isEmpty()).isEqualTo(samples == 2);
        assertThat(asked.minimumStake(Role.SOLVER, LAW)).isLessThan(Amount.ofTokens(556));

        ProjectTerms raised = terms(reward, samples);
        assertThat(raised.unfit(LAW)).isEmpty();
        if (samples > 0) {
            Amount loss = new SamplingBond(raised, LAW)
                    .amount()
                    .min(LAW.share(Parameter.STAKE_LEFT, raised.minimumStake(Role.SOLVER, LAW)));
            assertThat(loss.share(samples, 24))
                    .isGreaterThan(raised.updatePay(LAW).share(24 - samples, 24));
        }
    }
}
