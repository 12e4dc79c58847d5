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

    /** Called before {@link #read} if the market is named, so that the rows must suit the function that it sells. */
    default void keepFunction() {}

    /** The model whose function answers the rows that were read. */
    default JobModel answering(JobModel given) {
        return given;
    }

    /** What {@link #read} and {@link #write} have counted, apart from the inputs that have an error. */
    default InputCounts counts() {
        return new InputCounts();
    }

    /** Refuses inputs whose results cannot be printed, or written in the output's format. */
    default void requireDeliverable(InputLines lines) {}

    /** Called after {@link #read}. Checks that the output can be written before it asks for the {@code results}, which may cost money. */
    void write(InputLines lines, Supplier<Iterator<RowResult>> results, Report report);

    /** Passes on the first results of a failed job as CSV, one input at a time. */
    default void backUp(InputLines lines, Iterator<RowResult> results, Consumer<String> csv) {}
}
