package computer.autonet.ml.data.dataset;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Leaves out rows that would otherwise stop a federation's member, because stopping would tell the others about them (FEDL-12). */
public final class UnusableRows {
    private UnusableRows() {}

    /** Later passes skip each row for which {@code read} throws a {@link DataException}. The first gets a warning. */
    static void leaveOut(TableFile table, Function<TableRow, ?> read, Consumer<String> progress) {
        var count = new AtomicLong();
        table.leaveOutUnusable(row -> {
            try {
                var unused = read.apply(row);
                return false;
            } catch (DataException e) {
                if (count.getAndIncrement() == 0) {
                    progress.accept(warning(e));
                }
                return true;
            }
        });
    }

    /** The same for any failure. It tries all rows at once, so {@code read} need not work afterwards. */
    public static void leaveOutFailing(TableFile table, Function<TableRow, ?> read, Consumer<String> progress) {
        Set<Hash> failed = new HashSet<>();
        table.forEach("checking", row -> {
            try {
                var unused = read.apply(row);
            } catch (RuntimeException e) {
                Cancellation.check();
                if (failed.isEmpty()) {
                    progress.accept(
                            e instanceof DataException known
                                    ? warning(known)
                                    : "warning: " + table.locate(row.line()) + ": the model cannot read this row ("
                                            + e.getMessage() + "); such rows are left out");
                }
                failed.add(Hash.digest(row.toString()));
            }
        });
        table.leaveOutUnusable(row -> !failed.isEmpty() && failed.contains(Hash.digest(row.toString())));
    }

    private static String warning(DataException cause) {
        return "warning: " + cause.problem() + "; such rows are left out; " + cause.remedy();
    }
}
