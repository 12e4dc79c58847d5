package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Leaves out rows that would otherwise stop a federation's member, because stopping would tell the others about them (FEDL-12). */
final class UnusableRows {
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
                    progress.accept("warning: " + e.problem() + "; such rows are left out; " + e.remedy());
                }
                return true;
            }
        });
    }
}
