package computer.autonet.service.batch;

import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.terminal.Report;
import java.util.Iterator;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns a file into the rows of a job, and their results into the output. */
interface FileTask {
    PieceFormat format();

    /** Reads and checks the whole input. */
    void read(RowSpool rows, InputLines lines);

    /** Refuses inputs whose results cannot be printed. */
    default void requireDeliverable(InputLines lines) {}

    /** Checks that the output can be written before it asks for the {@code results}, which may cost money. */
    void write(InputLines lines, Supplier<Iterator<RowResult>> results, Report report);

    /** Passes on the first results of a failed job as CSV, one input at a time. */
    default void backUp(InputLines lines, Iterator<RowResult> results, Consumer<String> csv) {}
}
