package computer.autonet.engine.work.training.replay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.learning.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** DURABLE-03, with a trace that is too large for the heap. */
class TraceStoreTest {
    private static final int SEGMENTS = 41;
    private static final Parameters BASE = Parameters.of(new float[40_000]);
    private static final ProcessId TASK = new ProcessId(Kind.TASK, Hash.digest("task"));

    private final Town.Folder folder = new Town.Folder();
    private final List<Hash> roots = new ArrayList<>();
    private int recomputed;

    private static TrainingPoint next(TrainingPoint from) {
        float[] parameters = from.parameters().clone();
        parameters[from.step()] = 1;
        return new TrainingPoint(from.step() + 1, parameters, from.first(), from.second());
    }

    /** A new instance each time, as after a restart. */
    private static TraceStore traces(WorkStore store) {
        return new TraceStore(
                store,
                new ProcessId(Kind.PROJECT, Hash.digest("project")),
                Town.key(1).identity());
    }

    @Test
    void aTrainingThatStartsAgainReplacesItsEarlierPoints() {
        TraceStore.Recording recording = traces(folder).begin(TASK, BASE, SEGMENTS);
        TrainingPoint wrong = next(TrainingPoint.start(BASE.toArray()));
        wrong.parameters()[0] = 2;
        recording.add(wrong);
        record(recording);

        assertThat(segmentsRecomputedToShow(TASK, 0)).isZero();
    }

    private void train(WorkStore store) {
        record(traces(store).begin(TASK, BASE, SEGMENTS));
    }

    private void record(TraceStore.Recording recording) {
        TrainingPoint point = TrainingPoint.start(BASE.toArray());
        roots.add(point.root());
        while (point.step() < SEGMENTS) {
            point = next(point);
            roots.add(point.root());
            recording.add(point);
        }
        recording.finish(new Trace(roots));
    }

    private int segmentsRecomputedToShow(ProcessId task, Integer... places) {
        recomputed = 0;
        OpenedTrace run = Town.get(traces(folder)
                .open(
                        task,
                        BASE,
                        SEGMENTS,
                        List.of(places),
                        point -> {
                            recomputed++;
                            return CompletableFuture.completedFuture(next(point));
                        },
                        Runnable::run));
        assertThat(run.trace().points()).isEqualTo(roots);
        assertThat(run.shown()).containsKeys(places).containsKey(SEGMENTS).hasSize(places.length + 1);
        assertThat(run.agrees(BASE.toArray(), SEGMENTS, 1)).isTrue();
        return recomputed;
    }

    @Test
    void aRestartedSolverShowsStoredPointsAndComputesOnlyThoseBetween() {
        train(folder);

        assertThat(segmentsRecomputedToShow(TASK, 0, 7, 39)).isZero();
        assertThat(segmentsRecomputedToShow(TASK, 8, 40)).isEqualTo(2);
        assertThat(segmentsRecomputedToShow(new ProcessId(Kind.TASK, Hash.digest("other")), 7))
                .isEqualTo(SEGMENTS);
        traces(folder).clear();
        assertThat(folder.files).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-0, 2", "-roots, 41"})
    void aDamagedFileIsComputedAgain(String suffix, int expected) {
        train(folder);
        folder.files.forEach((key, bytes) -> bytes[100] ^= (byte) (key.endsWith(suffix) ? 1 : 0));

        assertThat(segmentsRecomputedToShow(TASK, 7)).isEqualTo(expected);
    }

    @Test
    void aFullDiskOnlyCostsASecondTraining() {
        assertThat(TraceStore.fits(folder, 24, 460_800)).isTrue();
        folder.freeBytes = 1 << 20;
        train(folder);

        assertThat(TraceStore.fits(folder, 24, 460_800)).isFalse();
        assertThat(folder.files).isEmpty();
        assertThat(segmentsRecomputedToShow(TASK, 7)).isEqualTo(SEGMENTS);
    }
}
