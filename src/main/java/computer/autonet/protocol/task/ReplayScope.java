package computer.autonet.protocol.task;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.Sampling;
import java.util.Optional;

/** Decides which segments of a training a committee replays: all, or a random sample (TASK-18). */
public final class ReplayScope {
    private final Recipe recipe;
    private final int samples;

    /** @param samples 0 for the whole training */
    public ReplayScope(Recipe recipe, int samples) {
        this.recipe = recipe;
        this.samples = samples;
    }

    boolean isSampled() {
        return samples > 0 && samples < recipe.segments();
    }

    /** The number of segments that can be replayed separately; 0 if the training is replayed as a whole. */
    public int tracedSegments() {
        return isSampled() ? recipe.segments() : 0;
    }

    /** The number of segments that a solver must show to a committee. */
    public int shownSegments() {
        return isSampled() ? samples : 0;
    }

    /** The beacon that the task is sent to draw its samples. */
    public Optional<Hash> sampleBeacon(Hash committeeBeacon) {
        return samples == 0 ? Optional.empty() : Optional.of(committeeBeacon);
    }

    /** Whether the committee had to replay a segment, counted from 0. */
    public boolean covers(Optional<Hash> beacon, Hash reference, Identity solver, int segment) {
        return !isSampled()
                || sample(beacon, reference, solver).orElseThrow().segments().contains(segment);
    }

    Optional<Sample> sample(Optional<Hash> beacon, Hash reference, Identity solver) {
        return beacon.filter(drawn -> isSampled())
                .map(drawn ->
                        Sample.of(Seeds.segments(drawn, reference, solver.address()), recipe.segments(), samples));
    }

    long allSteps() {
        return recipe.steps();
    }

    public long replayedSteps() {
        return samples == 0 ? allSteps() : Math.min(allSteps(), (long) samples * recipe.segmentSteps());
    }

    double escapeProbability() {
        return Sampling.escapeProbability(recipe.segments(), samples, 1);
    }
}
