package computer.autonet.ml.data;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A sink for a reader's notes that also takes its bad rows. With any other sink, a bad row ends the reading. A file is read several
 * times, so rows are only left out until the last pass calls {@link #report}.
 */
public final class BadRows implements Consumer<String> {
    /** {@code origin} is a line number, or the name of an image. */
    public record Rejected(String origin, Map<String, String> kept, DataException error) {}

    private record LastPass(Runnable flush, Function<List<String>, Map<String, String>> kept) {}

    private final Consumer<String> notes;
    private final Consumer<Rejected> rejected;
    private Optional<LastPass> lastPass = Optional.empty();

    public BadRows(Consumer<String> notes, Consumer<Rejected> rejected) {
        this.notes = notes;
        this.rejected = rejected;
    }

    @Override
    public void accept(String note) {
        notes.accept(note);
    }

    /**
     * Begins the last pass.
     *
     * @param flush passes on the good rows that precede a bad one
     * @param kept selects the cells to copy to the result
     */
    public static void report(Consumer<String> sink, Runnable flush, Function<List<String>, Map<String, String>> kept) {
        if (sink instanceof BadRows rows) {
            rows.lastPass = Optional.of(new LastPass(flush, kept));
        }
    }

    /** Throws {@code error} unless the sink takes bad rows. */
    public static void reject(Consumer<String> sink, String origin, List<String> cells, DataException error) {
        if (!(sink instanceof BadRows rows)) {
            throw error;
        }
        rows.lastPass.ifPresent(pass -> {
            pass.flush.run();
            rows.rejected.accept(new Rejected(origin, pass.kept.apply(cells), error));
        });
    }

    /** Rejects a row if {@code check} throws a {@link DataException}. */
    public static boolean passes(Consumer<String> sink, long line, List<String> cells, Runnable check) {
        try {
            check.run();
            return true;
        } catch (DataException e) {
            reject(sink, Long.toString(line), cells, e);
            return false;
        }
    }
}
