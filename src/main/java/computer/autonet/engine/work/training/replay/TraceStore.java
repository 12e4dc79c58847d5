package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.LocalBlobs;
import computer.autonet.port.training.Trace;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.learning.Parameters;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The points of a solver's latest training in a project, kept until the committee has drawn its samples (DURABLE-03). A small trace stays
 * in memory and a large one goes to the work store. A point that is missing is computed from the nearest earlier one.
 */
public final class TraceStore {
    /** A node can have dozens of solvers. */
    private static final long MAX_HEAP_BYTES = 16 << 20;

    /** Of a longer trace, evenly spaced points are stored. */
    private static final int MAX_STORED_POINTS = 32;

    private final WorkStore store;
    private final String prefix;
    private volatile @Nullable InMemory small;

    private record InMemory(ProcessId task, OpenedTrace run) {}

    /** The keys do not name the task, so that a crash leaves at most one trace behind. */
    public TraceStore(WorkStore store, ProcessId project, Identity solver) {
        this.store = store;
        this.prefix = WorkStore.TRACE_PREFIX + project.hash() + "-" + solver + "-";
    }

    /** Whether every point of such a trace can be kept now; otherwise a solver must train again to show some. */
    public static boolean fits(WorkStore store, int segments, int parameters) {
        return isSmall(segments, parameters)
                || (segments <= MAX_STORED_POINTS
                        && store.freeBytes()
                                >= LocalBlobs.RESERVE_BYTES + OpenedTrace.size(segments, segments, parameters));
    }

    private static boolean isSmall(int segments, int parameters) {
        return OpenedTrace.size(segments, segments, parameters) <= MAX_HEAP_BYTES;
    }

    /** Replaces the previous trace by one that is about to be computed. */
    public Recording begin(ProcessId task, Parameters base, int segments) {
        clear();
        return new Recording(task, base, segments);
    }

    /** Takes the point after each segment, in order. */
    public final class Recording {
        private final ProcessId task;
        private final Parameters base;
        private final int segments;
        private final SortedMap<Integer, TrainingPoint> points = new TreeMap<>();
        private int place;
        private int step;

        private Recording(ProcessId task, Parameters base, int segments) {
            this.task = task;
            this.base = base;
            this.segments = segments;
        }

        public void add(TrainingPoint point) {
            // A training starts again if its device fails.
            place = point.step() > step ? place + 1 : 1;
            step = point.step();
            if (isSmall(segments, base.count())) {
                points.put(place, point.copy());
            } else {
                key(place, segments).ifPresent(key -> save(key, point.toBytes()));
            }
        }

        public void finish(Trace trace) {
            // A training that came from the cache has reported no points.
            if (place != segments) {
                return;
            }
            if (isSmall(segments, base.count())) {
                points.put(0, TrainingPoint.start(base.toArray()));
                small = new InMemory(task, new OpenedTrace(trace, points));
            } else {
                ByteBuffer roots = ByteBuffer.allocate((segments + 2) * Hash.SIZE);
                trace.points().forEach(root -> roots.put(root.toArray()));
                save(rootsKey(), roots.put(checksum(task, trace).toArray()).array());
            }
        }
    }

    private void save(String key, byte[] content) {
        if (store.freeBytes() >= LocalBlobs.RESERVE_BYTES + content.length) {
            store.save(key, content);
        }
    }

    /** The trace of a task with the points at these places and the last one. */
    public CompletionStage<OpenedTrace> open(
            ProcessId task,
            Parameters base,
            int segments,
            List<Integer> places,
            OpenedTrace.Step step,
            Executor executor) {
        InMemory known = small;
        if (known != null && known.task().equals(task)) {
            return CompletableFuture.completedFuture(known.run().only(places));
        }
        Optional<Trace> trace = storedTrace(task, segments);
        if (trace.isEmpty()) {
            return OpenedTrace.of(TrainingPoint.start(base.toArray()), segments, places, step, executor);
        }
        var shown = new TreeMap<Integer, TrainingPoint>();
        CompletionStage<Void> done = Duty.NOTHING;
        for (int place :
                Stream.concat(places.stream().sorted(), Stream.of(segments)).toList()) {
            done = done.thenComposeAsync(
                            earlier -> restore(new OpenedTrace(trace.get(), shown), base, place, step, executor),
                            executor)
                    .thenAccept(point -> shown.put(place, point));
        }
        return done.thenApply(all -> new OpenedTrace(trace.get(), shown));
    }

    private CompletionStage<TrainingPoint> restore(
            OpenedTrace known, Parameters base, int place, OpenedTrace.Step step, Executor executor) {
        int from = place + 1;
        Optional<TrainingPoint> found = Optional.empty();
        while (found.isEmpty()) {
            from--;
            found = from == 0 ? Optional.of(TrainingPoint.start(base.toArray())) : find(known, from, base.count());
        }
        CompletionStage<TrainingPoint> point = CompletableFuture.completedFuture(found.get());
        for (int segment = from; segment < place; segment++) {
            point = point.thenComposeAsync(step::from, executor);
        }
        return point;
    }

    private Optional<TrainingPoint> find(OpenedTrace known, int place, int parameters) {
        List<Hash> roots = known.trace().points();
        return Optional.ofNullable(known.shown().get(place))
                .or(() -> key(place, roots.size() - 1)
                        .flatMap(store::load)
                        .filter(bytes -> bytes.length == TrainingPoint.size(parameters))
                        .map(bytes -> TrainingPoint.read(ByteBuffer.wrap(bytes), parameters))
                        .filter(point -> point.root().equals(roots.get(place))));
    }

    private Optional<Trace> storedTrace(ProcessId task, int segments) {
        return store.load(rootsKey())
                .filter(bytes -> bytes.length == (segments + 2) * Hash.SIZE)
                .flatMap(bytes -> {
                    IntFunction<Hash> hash =
                            i -> Hash.of(Arrays.copyOfRange(bytes, i * Hash.SIZE, (i + 1) * Hash.SIZE));
                    return Optional.of(new Trace(IntStream.rangeClosed(0, segments)
                                    .mapToObj(hash)
                                    .toList()))
                            .filter(trace -> checksum(task, trace).equals(hash.apply(segments + 1)));
                });
    }

    private static Hash checksum(ProcessId task, Trace trace) {
        return Hash.digest(task.hash().toArray(), trace.root().toArray());
    }

    /** Empty for a point that is not stored. Points are counted from the end, because the last one is always shown. */
    private Optional<String> key(int place, int segments) {
        int stride = (segments + MAX_STORED_POINTS - 1) / MAX_STORED_POINTS;
        return (segments - place) % stride == 0 ? Optional.of(prefix + (segments - place) / stride) : Optional.empty();
    }

    private String rootsKey() {
        return prefix + "roots";
    }

    public void clear() {
        small = null;
        store.remove(rootsKey());
        IntStream.range(0, MAX_STORED_POINTS).forEach(index -> store.remove(prefix + index));
    }
}
