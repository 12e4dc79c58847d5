package computer.autonet.ml.federation;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivacyAccountantTest {
    @Test
    void fedl07TheAccountantAgreesWithOpacus() throws IOException {
        JsonNode vectors =
                JSON.readTree(TestData.require("vectors/dp_accountant.json").toFile());
        List<JsonNode> cases = Stream.of("cases", "plans")
                .flatMap(key -> vectors.path(key).valueStream())
                .toList();
        assertThat(cases).hasSize(28);
        for (JsonNode each : cases) {
            double rho = each.path("releases")
                    .valueStream()
                    .mapToDouble(release -> release.path("count").asInt()
                            * PrivacyAccountant.cost(
                                    release.path("noise_multiplier").asDouble()))
                    .sum();
            double delta = each.path("delta").asDouble();
            double expected = each.path("epsilon_opacus").asDouble();
            assertThat(PrivacyAccountant.epsilon(rho, delta)).as("%s", each).isCloseTo(expected, within(1e-6));
            assertThat(PrivacyAccountant.rho(expected, delta)).as("%s", each).isCloseTo(rho, within(1e-6));
        }
    }

    /** The stages that cover a training, a held-out and an evaluated row. {@link NeighbouringDataTest} checks that no row is in more. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "HISTOGRAMS MOMENTS TRAINING METRICS",
                "TRAINING DIAGNOSTICS METRICS",
                "EVALUATION_DIAGNOSTICS EVALUATION_METRICS"
            })
    void fedl07TheHonestMembersNoiseSpendsExactlyTheStudysEpsilon(String stages) {
        var budget = new PrivacyBudget(3, 1e-6);
        var quorum = new SecureSums.Quorum(5, 4, 1);
        double rho = 0;
        for (String name : stages.split(" ", -1)) {
            var stage = PrivacyBudget.Stage.valueOf(name);
            double deviation = budget.memberDeviation(new PrivacyBudget.Release(stage, 7, 6), quorum);
            rho += 7 * PrivacyAccountant.cost(Math.sqrt(3) * deviation / 6);
        }
        assertThat(PrivacyAccountant.epsilon(rho, 1e-6)).isBetween(3 - 1e-6, 3.0);
    }

    @Test
    void fedl06ABudgetRefusesASumTooManyAndOneWithoutABound() throws InterruptedException {
        var sums =
                new BudgetedSums(new SingleMemberSums(), Optional.of(new PrivacyBudget(1, 1e-6)), new SeededNoise(1));
        var once = new PrivacyBudget.Release(PrivacyBudget.Stage.MOMENTS, 1, 1);
        var unbounded = new PrivacyBudget.Release(PrivacyBudget.Stage.TRAINING, 1, Double.POSITIVE_INFINITY);
        assertThat(sums.sum(once, "first", 1, () -> new long[1])[0]).isNotZero();
        assertThatThrownBy(() -> sums.sum(once, "second", 1, () -> new long[1])).hasMessageContaining("does not cover");
        assertThatThrownBy(() -> sums.sum(unbounded, "update", 1, () -> new long[1]))
                .hasMessageContaining("does not cover");
    }
}
