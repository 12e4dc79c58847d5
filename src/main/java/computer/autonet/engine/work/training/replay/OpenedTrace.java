package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.crypto.Sealing;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;

/**
 * A training trace with the points that sampled replay starts from (TRAIN-12).
 *
 * @param trace of all points
 * @param shown by their place those from which segments are repeated, and the last
 */
public record OpenedTrace(Trace trace, SortedMap<Integer, TrainingPoint> shown) {
    /** What a node takes unless it is set up otherwise. */
    public static final long LARGEST_BLOB = 256L << 20;

    /** From one point of a training to the next. */
    public interface Step {
        CompletionStage<TrainingPoint> from(TrainingPoint point);
    }

    /** Goes through the whole training, which has so many segments. */
    public static CompletionStage<OpenedTrace> of(
            TrainingPoint start, int segments, Collection<Integer> places, Step step, Executor executor) {
        var roots = new ArrayList<Hash>();
        var shown = new TreeMap<Integer, TrainingPoint>();
        UnaryOperator<TrainingPoint> seen = point -> {
            if (places.contains(roots.size()) || roots.size() == segments) {
                shown.put(roots.size(), point);
            }
            roots.add(point.root());
            return point;
        };
        CompletionStage<TrainingPoint> last = CompletableFuture.completedFuture(seen.apply(start));
        for (int segment = 0; segment < segments; segment++) {
            last = last.thenComposeAsync(step::from, executor).thenApply(seen);
        }
        return last.thenApply(end -> new OpenedTrace(new Trace(roots), shown));
    }

    /** The same run, of which only these points and the last are shown. */
    public OpenedTrace only(Collection<Integer> places) {
        var some = new TreeMap<>(shown);
        some.keySet().removeIf(place -> !places.contains(place) && !place.equals(shown.lastKey()));
        return new OpenedTrace(trace, some);
    }

    public TrainingPoint last() {
        return Tables.at(shown, shown.lastKey());
    }

    /** The point's root for each place, then what is shown, in the order of places. */
    public byte[] toBytes(int parameters) {
        ByteBuffer bytes =
                ByteBuffer.allocate(Math.toIntExact(size(trace.points().size() - 1, shown.size() - 1, parameters)));
        trace.points().forEach(root -> bytes.put(root.toArray()));
        shown.values().forEach(point -> bytes.put(point.toBytes()));
        return bytes.array();
    }

    public static long size(int segments, int samples, int parameters) {
        return (segments + 1L) * Hash.SIZE + (samples + 1L) * TrainingPoint.size(parameters);
    }

    /** Whether a run with that many samples can be uploaded as one encrypted blob. */
    public static boolean fitsBlob(int segments, int samples, int parameters) {
        return size(segments, samples, parameters) + Sealing.OVERHEAD <= LARGEST_BLOB;
    }

    /** Nothing if these bytes are not as many as such a run has. */
    static Optional<OpenedTrace> parse(byte[] bytes, int segments, List<Integer> places, int parameters) {
        if (bytes.length != size(segments, places.size(), parameters)) {
            return Optional.empty();
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        var roots = new ArrayList<Hash>();
        for (int i = 0; i <= segments; i++) {
            byte[] root = new byte[Hash.SIZE];
            buffer.get(root);
            roots.add(Hash.of(root));
        }
        var shown = new TreeMap<Integer, TrainingPoint>();
        places.forEach(place -> shown.put(place, TrainingPoint.read(buffer, parameters)));
        shown.put(segments, TrainingPoint.read(buffer, parameters));
        return Optional.of(new OpenedTrace(new Trace(roots), shown));
    }

    boolean hasOrdinaryMoments() {
        return shown.values().stream().allMatch(TrainingPoint::hasOrdinaryMoments);
    }

    /** Whether it begins at the base, and each point that is shown is finite and the one whose root it names. */
    boolean agrees(float[] base, int steps, int segmentSteps) {
        return TrainingPoint.start(base).root().equals(trace.points().get(0))
                && shown.entrySet().stream()
                        .allMatch(each -> each.getValue().step() == Math.min(steps, each.getKey() * segmentSteps)
                                && each.getValue().isFinite()
                                && each.getValue().root().equals(trace.points().get(each.getKey())));
    }
}
