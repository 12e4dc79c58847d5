package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.ScratchFolder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Finds validation and test examples whose input is also in the training data, by sorting their hashes on disk. */
final class OverlapCheck {
    private static final int SORT_MEMORY = 16 << 20;
    private static final int NAMED = 5;

    /** Where an example is. Among equal inputs, the parts sort by their code. */
    enum Part {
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

        long count;
        long total;
    }

    private final ExternalSort entries;
    private final List<Copies> copies =
            Stream.of(Part.values()).map(part -> new Copies()).toList();
    private long input;
    private byte firstPart = Byte.MAX_VALUE;

    OverlapCheck(ScratchFolder scratch) {
        this.entries = new ExternalSort(scratch, SORT_MEMORY);
    }

    /** @param name a line number, a file name or nothing */
    void add(Part part, byte[] record, String name) {
        copies.get(part.code).total++;
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        entries.add(ByteBuffer.allocate(Long.BYTES + 1 + text.length)
                .putLong(SeededShuffle.key(0, Arrays.copyOfRange(record, Float.BYTES, record.length)))
                .put(part.code)
                .put(text)
                .array());
    }

    void report(Consumer<String> notes) {
        entries.drain(this::count);
        for (Part part : Part.values()) {
            Copies found = copies.get(part.code);
            if (found.count > 0) {
                String names = String.join(", ", found.first) + (found.count > found.first.size() ? ", ..." : "");
                String prefix = found.first.first().matches("\\d+") ? found.count == 1 ? "line " : "lines " : "";
                notes.accept(String.format(
                        Locale.ROOT,
                        "warning: %,d of %,d %s examples%s also occur in the training data, so the score may be too good",
                        found.count,
                        found.total,
                        part == Part.TEST ? "test" : "validation",
                        found.first.first().isEmpty() ? "" : " (" + prefix + names + ")"));
            }
        }
    }

    private void count(byte[] entry) {
        ByteBuffer in = ByteBuffer.wrap(entry);
        long hash = in.getLong();
        byte part = in.get();
        if (hash != input) {
            input = hash;
            firstPart = part;
        }
        if (firstPart < part && firstPart <= Part.HELD_OUT.code) {
            Copies found = copies.get(part);
            found.count++;
            found.first.add(StandardCharsets.UTF_8.decode(in).toString());
            if (found.first.size() > NAMED) {
                found.first.pollLast();
            }
        }
    }
}
