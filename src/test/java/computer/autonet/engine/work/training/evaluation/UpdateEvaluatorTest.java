package computer.autonet.engine.work.training.evaluation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.FedAvg;
import computer.autonet.protocol.learning.Parameters;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which updates are accepted and which are averaged. Each of three solvers moves a parameter of its own from 0 to 1. */
class UpdateEvaluatorTest {
    private static final List<Identity> SOLVERS = Stream.of("a", "b", "c")
            .map(name -> new Identity(Hash.digest(name)))
            .sorted()
            .toList();
    private static final Examples USUAL = Town.stripes(1, 20);
    private static final Examples TARGETED = Town.stripes(2, 20);
    private static final Identity FIRST = SOLVERS.get(0);
    private static final List<Identity> OTHERS = SOLVERS.subList(1, 3);

    /**
     * Measures a loss that is known, and does nothing else.
     *
     * @param first what the first solver's whole step gains
     * @param together what each two whole steps gain together; on {@link #TARGETED} they cost 6 nats
     */
    private record Landscape(double first, double together) implements Trainer {
        @Override
        public CompletionStage<Measured> measure(ModelDefinition model, float[] p, Examples examples) {
            double[] losses = new double[examples.count()];
            Arrays.fill(
                    losses,
                    1
                            - first * p[0]
                            - (examples.equals(TARGETED) ? -6 : together) * (p[0] * p[1] + p[0] * p[2] + p[1] * p[2]));
            return CompletableFuture.completedFuture(new Measured(losses, 1, new byte[losses.length]));
        }

        @Override
        public int parameterCount(ModelDefinition model) {
            throw new AssertionError();
        }

        @Override
        public float[] initial(ModelDefinition model, long seed) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Trained> train(TrainingPlan recipe, float[] base, Examples examples, Watcher watcher) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<TrainingPoint> advance(TrainingPlan recipe, TrainingPoint from, Examples examples) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Predicted> predict(ModelSpec model, float[] parameters, float[][] inputs) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Duration> stepTime(TrainingPlan recipe) {
            throw new AssertionError();
        }

        @Override
        public CompletionStage<Void> warmUp() {
            throw new AssertionError();
        }
    }

    private static UpdateEvaluator.Result judged(Landscape landscape) {
        return judged(landscape, List.of(USUAL), List.of());
    }

    private static UpdateEvaluator.Result judged(Landscape landscape, List<Examples> truths, List<Parameters> known) {
        var updates = new TreeMap<Identity, Parameters>();
        for (int j = 0; j < SOLVERS.size(); j++) {
            float[] moved = {0, 0, 0, 1};
            moved[j] = 1;
            updates.put(SOLVERS.get(j), Parameters.of(moved));
        }
        return Town.get(new UpdateEvaluator(Law.FIRST, new FedAvg(), landscape, Town.MODEL, truths, Runnable::run)
                .of(Parameters.of(0, 0, 0, 1), updates, known, (model, models) -> {}));
    }

    /** Attack: solvers who have seen a proposer's earlier sets spoil the average for images like those, so that it loses its bond. */
    @Test
    void score11TheAverageJudgesSetsInTheFirstRoundOnly() {
        List<Examples> truths = List.of(USUAL, TARGETED, USUAL);
        assertThat(judged(new Landscape(0, 0), truths, List.of()).odd()).containsExactly(1);
        assertThat(judged(new Landscape(0, 0), truths, List.of(Parameters.of(0, 0, 0, 2)))
                        .odd())
                .isEmpty();
    }

    @Test
    void score10AnAverageThatCostsLessThanTheToleranceIsPublished() {
        UpdateEvaluator.Result found = judged(new Landscape(0, -0.029));
        assertThat(found.scores()).containsOnlyKeys(SOLVERS);
        assertThat(found.unaveraged()).isEmpty();
    }

    @Test
    void score10WhereHarmlessUpdatesDoHarmTogetherTheModelStaysAndAllAreAccepted() {
        UpdateEvaluator.Result found = judged(new Landscape(0, -0.031));
        assertThat(found.scores()).containsOnlyKeys(SOLVERS);
        assertThat(found.unaveraged()).isEqualTo(SOLVERS);
    }

    @Test
    void score10WhereTheAverageOfAllDoesHarmThatOfTheUsefulIsPublished() {
        UpdateEvaluator.Result found = judged(new Landscape(0.03, -0.3));
        assertThat(found.scores()).containsOnlyKeys(SOLVERS).contains(entry(FIRST, Law.WHOLE));
        assertThat(found.unaveraged()).isEqualTo(OTHERS);
    }

    @Test
    void score10AnUpdateThatDoesHarmAloneIsRejectedUnlessItHelpsBesideTheOthers() {
        UpdateEvaluator.Result harms = judged(new Landscape(-0.06, 0));
        assertThat(harms.scores()).containsOnlyKeys(OTHERS);
        assertThat(harms.unaveraged()).isEmpty();
        UpdateEvaluator.Result helps = judged(new Landscape(-0.06, 0.3));
        assertThat(helps.scores()).containsOnlyKeys(SOLVERS).contains(entry(FIRST, 0L));
        assertThat(helps.unaveraged()).isEmpty();
    }
}
