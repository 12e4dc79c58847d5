package computer.autonet.ml.data.dataset.advice;

import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.split.ExternalSort;
import computer.autonet.ml.data.dataset.split.SeededShuffle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds validation and test examples whose input is also in the training data, by sorting their hashes on disk (DATA-10). */
public final class OverlapCheck {
    private static final int SORT_MEMORY = 16 << 20;
    private static final int NAMED = 5;

    /** How many standard deviations above their expected number copies still pass for chance. */
    private static final int DEVIATIONS = 4;

    /** Where an example is. Among equal inputs, the parts sort by their code. */
    public enum Part {
        TRAINING(0),
        /** Split off the training data. */
        HELD_OUT(1),
        VALIDATION(2),
        TEST(3);

        private final byte code;

        Part(int code) {
            this.code = (byte) code;
        }
    }

    private static final class Copies {
        /** Line numbers sort by value. */
        final TreeSet<String> first =
                new TreeSet<>(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));

        final LongStream.Builder inputs = LongStream.builder();
        long count;
        long total;
    }

    private final ExternalSort entries;
    private final List<Copies> copies =
            Stream.of(Part.values()).map(part -> new Copies()).toList();
    private final InputSpace space;
    private long input;
    private byte firstPart = Byte.MAX_VALUE;
    private long equalRows;

    /** The examples of the training data that share their input with another. */
    private long repeated;

    public OverlapCheck(ScratchFolder scratch, Preprocessing.InputEncoding encoding) {
        this.entries = new ExternalSort(scratch, SORT_MEMORY);
        this.space = new InputSpace(encoding);
    }

    private static byte[] inputOf(byte[] record) {
        return Arrays.copyOfRange(record, Float.BYTES, record.length);
    }

    /** @param name a line number, a file name or nothing */
    public void add(Part part, byte[] record, String name) {
        copies.get(part.code).total++;
        byte[] content = inputOf(record);
        if (part.code <= Part.HELD_OUT.code) {
            space.add(content);
        }
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        entries.add(ByteBuffer.allocate(Long.BYTES + 1 + text.length)
                .putLong(SeededShuffle.key(0, content))
                .put(part.code)
                .put(text)
                .array());
    }

    /** Call it once, after all examples were added. */
    public void compare() {
        entries.drain(this::count);
    }

    public void warn(Part part, Consumer<String> notes) {
        if (copies.get(part.code).count > 0) {
            notes.accept("warning: " + describe(part) + ", so the score may be too good");
        }
    }

    /** Tells the records of separate data that must not be scored; empty if all may be. Call it once for a part. */
    public Optional<Predicate<byte[]>> learned(Part part, Consumer<String> notes) {
        Copies found = copies.get(part.code);
        if (found.count == 0) {
            return Optional.empty();
        }
        if (isChance(found)) {
            notes.accept("note: " + describe(part)
                    + ", but no more often than its own rows repeat one another, so they are scored");
            return Optional.empty();
        }
        notes.accept("note: " + describe(part) + ", and are left out of the score");
        long[] inputs = found.inputs.build().sorted().toArray();
        return Optional.of(record -> Arrays.binarySearch(inputs, SeededShuffle.key(0, inputOf(record))) >= 0);
    }

    /**
     * Where a table's columns allow few combinations, new rows are copies too, and a score without them would be one of rare rows. The
     * share of training rows that have a copy estimates how often that happens (Good and Turing).
     */
    private boolean isChance(Copies found) {
        double share =
                (double) repeated / (copies.get(Part.TRAINING.code).total + copies.get(Part.HELD_OUT.code).total);
        double expected = share * found.total;
        return space.isCrowded() && found.count <= expected + DEVIATIONS * Math.sqrt(expected * (1 - share));
    }

    private String describe(Part part) {
        Copies found = copies.get(part.code);
        String names = String.join(", ", found.first) + (found.count > found.first.size() ? ", ..." : "");
        String prefix = found.first.first().matches("\\d+") ? found.count == 1 ? "line " : "lines " : "";
        return String.format(
                Locale.ROOT,
                "%,d of %,d %s examples%s also occur in the training data",
                found.count,
                found.total,
                part == Part.TEST ? "test" : "validation",
                found.first.first().isEmpty() ? "" : " (" + prefix + names + ")");
    }

    private void count(byte[] entry) {
        ByteBuffer in = ByteBuffer.wrap(entry);
        long hash = in.getLong();
        byte part = in.get();
        if (hash != input) {
            input = hash;
            firstPart = part;
            equalRows = 0;
        }
        if (part <= Part.HELD_OUT.code && ++equalRows > 1) {
            repeated += equalRows == 2 ? 2 : 1;
        }
        if (firstPart < part && firstPart <= Part.HELD_OUT.code) {
            Copies found = copies.get(part);
            found.count++;
            found.inputs.add(hash);
            found.first.add(StandardCharsets.UTF_8.decode(in).toString());
            if (found.first.size() > NAMED) {
                found.first.pollLast();
            }
        }
    }
}
