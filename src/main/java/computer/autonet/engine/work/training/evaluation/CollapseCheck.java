package computer.autonet.engine.work.training.evaluation;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.Sequentially;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.EmbeddingStatistics;
import computer.autonet.protocol.learning.Parameters;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;

/** Finds the updates of a self-supervised encoder that have collapsed on at least half of the held-out sets (JEPA-06). */
record CollapseCheck(Trainer trainer, ModelManifest model, List<Examples> heldOut, Executor executor) {
    /** Enough for both statistics, and cheap beside the measurement of an update. */
    private static final int MAX_IMAGES = 128;

    CompletionStage<SortedMap<Identity, Parameters>> withoutCollapsed(SortedMap<Identity, Parameters> updates) {
        var kept = new TreeMap<>(updates);
        return trainer.warmUp(model)
                .thenComposeAsync(open -> statistics(trainer.initial(model, 0)), executor)
                .thenCompose(untrained -> Sequentially.each(
                        List.copyOf(updates.entrySet()),
                        update -> statistics(update.getValue().toArray())
                                .thenApply(found -> isCollapsed(found, untrained)
                                        ? Optional.of(update.getKey())
                                        : Optional.<Identity>empty())))
                .thenApply(collapsed -> {
                    collapsed.forEach(solver -> solver.ifPresent(kept::remove));
                    return kept;
                });
    }

    private static boolean isCollapsed(List<EmbeddingStatistics> found, List<EmbeddingStatistics> untrained) {
        return 2
                        * IntStream.range(0, found.size())
                                .filter(set -> found.get(set).isCollapsed(untrained.get(set)))
                                .count()
                >= found.size();
    }

    private CompletionStage<List<EmbeddingStatistics>> statistics(float[] parameters) {
        return Sequentially.each(heldOut, set -> {
            var images = (EncodedExamples) set.select(
                    IntStream.range(0, Math.min(MAX_IMAGES, set.count())).toArray());
            return trainer.predict(model, parameters, images).thenApplyAsync(EmbeddingStatistics::of, executor);
        });
    }
}
