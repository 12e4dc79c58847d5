package computer.autonet.engine.work.training;

import computer.autonet.base.Commitment;
import computer.autonet.base.Identity;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.law.Law;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A proposer's set: each task with the nonce from which the environment makes it again (PROPOSE-03). The bytes are the number of tasks,
 * their nonces and, unless there is none, the encoded examples.
 */
public record HiddenTasks(List<Entry> entries) {
    public static final HiddenTasks NONE = new HiddenTasks(List.of());

    /** @param task a set of one example */
    public record Entry(int nonce, EncodedExamples task) {}

    /** The proposer and the round to which tasks belong. */
    public record Origin(Identity proposer, int round) {
        /** The environment's seed. Tasks of another round or proposer do not fit it. */
        public long seed(int nonce) {
            return ByteBuffer.wrap(Commitment.tagged("autonet/task-seed/1")
                            .with(proposer.address())
                            .with(round)
                            .with(Integer.toUnsignedLong(nonce))
                            .hash()
                            .toArray())
                    .getLong();
        }
    }

    public HiddenTasks {
        entries = List.copyOf(entries);
    }

    public static long maxBytes(ExampleSchema schema, int tasks) {
        return Integer.BYTES * (1L + tasks) + EncodedExamples.maxBytes(schema, tasks);
    }

    /** Empty unless the bytes are a set of at most {@code limit} tasks of this schema. */
    public static Optional<HiddenTasks> parse(byte[] bytes, ExampleSchema schema, int limit) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int count = bytes.length < Integer.BYTES ? -1 : in.getInt();
        if (count < 0 || count > limit || in.remaining() < Integer.BYTES * count) {
            return Optional.empty();
        }
        if (count == 0) {
            return in.hasRemaining() ? Optional.empty() : Optional.of(NONE);
        }
        return ParticipantContext.examples(Arrays.copyOfRange(bytes, Integer.BYTES * (1 + count), bytes.length))
                .filter(EncodedExamples.class::isInstance)
                .map(EncodedExamples.class::cast)
                .filter(tasks -> tasks.schema().equals(schema) && tasks.count() == count)
                .map(tasks -> new HiddenTasks(IntStream.range(0, count)
                        .mapToObj(i -> new Entry(in.getInt(Integer.BYTES * (1 + i)), tasks.select(new int[] {i})))
                        .toList()));
    }

    byte[] toBytes() {
        byte[] tasks = examples().map(EncodedExamples::toBytes).orElse(new byte[0]);
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES * (1 + entries.size()) + tasks.length)
                .putInt(entries.size());
        entries.forEach(entry -> out.putInt(entry.nonce()));
        return out.put(tasks).array();
    }

    /** Empty if there is no task. */
    public Optional<EncodedExamples> examples() {
        return entries.stream().findFirst().map(first -> {
            EncodedExamples.Builder all = EncodedExamples.builder(first.task().schema());
            entries.forEach(entry -> all.add(entry.task(), 0));
            return all.build();
        });
    }

    /** PROPOSE-05: the tasks that count. These are the environment's own, with each prompt once. */
    public HiddenTasks genuine(EnvironmentModel model, Origin origin) {
        Set<String> prompts = new HashSet<>();
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : entries) {
            if (model.isTask(entry.task(), 0, origin.seed(entry.nonce()))
                    && prompts.add(model.prompt(entry.task(), 0))) {
                kept.add(entry);
            }
        }
        return new HiddenTasks(kept);
    }

    /** Samples a group of answers to each task. */
    public List<Measured> measure(EnvironmentModel model, float[] parameters, long seed) {
        List<EnvironmentModel.Group> groups =
                examples().map(tasks -> model.sample(parameters, tasks, seed)).orElse(List.of());
        return IntStream.range(0, groups.size())
                .mapToObj(i -> new Measured(entries.get(i), groups.get(i).variance()))
                .toList();
    }

    /** A task and the variance of its answers' rewards, from 0 to 0.25. */
    public record Measured(Entry entry, double variance) {
        public int level() {
            return entry.task().level(0);
        }

        /** PROPOSE-05: in millionths. Missing tasks count as 0. */
        public static long score(List<Measured> tasks, int fullSet) {
            return Math.min(Law.WHOLE, 4 * varianceMicros(tasks.stream()) / fullSet);
        }

        /** Rounds each variance, so that the sum does not depend on the order. */
        public static long varianceMicros(Stream<Measured> tasks) {
            return tasks.mapToLong(task -> Math.round(task.variance * Law.WHOLE))
                    .sum();
        }
    }
}
