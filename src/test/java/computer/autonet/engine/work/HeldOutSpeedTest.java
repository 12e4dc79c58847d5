package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.TinyBounty;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-25: where solvers bring their own data, a coordinator also counts the evaluation of their updates. */
class HeldOutSpeedTest {
    private static final EncodedExamples ROWS = TinyBounty.rows(1, 100);

    /** Two updates make eight models, and a set has up to 2,000 examples. A phase lasts a minute. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyACoordinatorThatCanScoreTheLargestSetInTimeStakes(boolean privateData) {
        try (var town = new Town(1, 2, 3)) {
            BountyRecipe recipe = TinyBounty.recipe("mlp", ROWS);
            town.project = town.found(recipe.plan(), recipe.initial().parameters(), 1, 2, 3, privateData, 1, 0);

            join(town, 13, Duration.ofMillis(4));
            town.awaitEvent("for a vote on the largest held-out sets");
            join(town, 14, Duration.ofMillis(2));
            town.await(state -> !state.roster().isEmpty());
            town.network.runDue();

            assertThat(town.state().roster()).hasSize(1);
            assertThat(town.member(Role.COORDINATOR, 14)).isNotNull();
        }
    }

    @ParameterizedTest
    @CsvSource({"6, false", "5, false", "5, true"})
    void aSlowCoordinatorStakesWithAWarningInANamedProjectOrUnderEarlierRules(int rulesVersion, boolean automatic) {
        try (var town = new Town(KnownVersions.latest().with(Parameter.RULES_VERSION, rulesVersion), 1, 2, 3)) {
            BountyRecipe recipe = TinyBounty.recipe("mlp", ROWS);
            town.project = town.found(recipe.plan(), recipe.initial().parameters(), 1, 2, 3, true, 1, 0);
            var machine = new TinyBounty.DirectTrainer();
            machine.exampleTime = Duration.ofMillis(4);
            WorkEngine engine = town.engine(new Town.Folder(), machine);
            engine.joins(automatic);

            engine.coordinator(Town.key(13), town.project, Town.STAKE, Duties.OWED);
            town.await(state -> !state.roster().isEmpty());

            assertThat(town.event("Warned", "for a vote on the largest held-out sets"))
                    .isPresent();
        }
    }

    private static void join(Town town, int person, Duration example) {
        var machine = new TinyBounty.DirectTrainer();
        machine.exampleTime = example;
        town.engine(new Town.Folder(), machine).coordinator(Town.key(person), town.project, Town.STAKE, Duties.OWED);
    }
}
