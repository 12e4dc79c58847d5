package computer.autonet.engine.work.training.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.replay.TrainingReplay.Finding;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.Update;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A seat's check of a training of which some segments were not trained, under many beacons. */
class TrainingReplayTest {
    private static final int SEGMENTS = 20;
    private static final int SEGMENT_STEPS = 2;
    private static final int SAMPLES = 4;
    private static final int BEACONS = 200;
    private static final Executor HERE = Runnable::run;
    private static final ProcessId TASK = new ProcessId(Kind.TASK, Hash.digest("task"));
    private static final Identity SOLVER = new Identity(Hash.digest("solver"));
    private static final TrainingPlan PLAN =
            new TrainingPlan(Town.MODEL, 1, SEGMENTS * SEGMENT_STEPS, 4, 100_000, SEGMENT_STEPS);

    private final Trainer trainer = new SoftmaxTrainer(HERE);
    private final Examples examples = Town.stripes(1, 40).canonical();
    private final Parameters base = Parameters.of(trainer.initial(Town.MODEL, 1));

    static Stream<List<Integer>> forgeries() {
        return Stream.of(List.of(), List.of(0), List.of(7), List.of(SEGMENTS - 1), List.of(2, 3, 9, 14, 18));
    }

    @ParameterizedTest
    @MethodSource("forgeries")
    void task18AForgeryIsCaughtWheneverOneOfItsSegmentsIsDrawnAndAsOftenAsTheFormulaSays(List<Integer> forged) {
        OpenedTrace run = skipping(forged);
        TrainingReplay.Claim claim = claim(run);
        int caught = 0;
        for (int beacon = 0; beacon < BEACONS; beacon++) {
            Hash seed = Seeds.segments(Hash.digest("beacon " + beacon), Hash.digest("attempt"), SOLVER.address());
            List<Integer> places = Sample.of(seed, SEGMENTS, SAMPLES).segments();
            byte[] shown = run.only(places).toBytes(base.count());

            Finding found = Town.get(TrainingReplay.ofSample(claim, PLAN, base, examples, places, shown, trainer, HERE))
                    .finding();

            assertThat(found)
                    .as("beacon %s draws %s", beacon, places)
                    .isEqualTo(Collections.disjoint(forged, places) ? Finding.STANDS : Finding.FORGED);
            caught += found == Finding.FORGED ? 1 : 0;
        }
        double expected = 1 - choose(SEGMENTS - forged.size(), SAMPLES) / choose(SEGMENTS, SAMPLES);
        double sigma = Math.sqrt(expected * (1 - expected) / BEACONS);
        assertThat((double) caught / BEACONS).isCloseTo(expected, within(3 * sigma));
    }

    /** A training in which these segments only count their steps. */
    private OpenedTrace skipping(List<Integer> forged) {
        return Town.get(OpenedTrace.of(
                TrainingPoint.start(base.toArray()),
                SEGMENTS,
                IntStream.range(0, SEGMENTS).boxed().toList(),
                from -> forged.contains(from.step() / SEGMENT_STEPS)
                        ? CompletableFuture.completedFuture(new TrainingPoint(
                                from.step() + SEGMENT_STEPS, from.parameters(), from.first(), from.second()))
                        : trainer.advance(PLAN, from, examples),
                HERE));
    }

    private static TrainingReplay.Claim claim(OpenedTrace run) {
        var update = new Update(
                SOLVER,
                new BlobId(Hash.digest("sealed")),
                Parameters.of(run.last().parameters()).id(),
                Hash.digest("salt"));
        return new TrainingReplay.Claim(
                TASK,
                update,
                Commitments.update(
                        TASK,
                        SOLVER,
                        update.ciphertext(),
                        update.plaintext(),
                        update.salt(),
                        run.trace().root()));
    }

    private static double choose(int n, int k) {
        return k == 0 ? 1 : choose(n - 1, k - 1) * n / k;
    }
}
