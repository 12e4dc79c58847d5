package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Turns a file into the rows of a job, and their results into the output. */
interface FileTask {
    /**
     * The job that the same command was up to release 0.6.
     *
     * @param difference how it computes the rows, such as "without the chat template"
     */
    record Earlier(JobModel model, FileRequest request, String difference) {}

    PieceFormat format();

    /** The format for a device on this machine, which needs large pieces and no link. */
    default PieceFormat deviceFormat() {
        return format();
    }

    /** Reads and checks the whole input. */
    void read(RowSpool rows, InputLines lines);

    /** Called before {@link #read} if the market is named, so that the rows must suit the function that it sells. */
    default void keepFunction() {}

    /** The model whose function answers the rows that were read. */
    default JobModel answering(JobModel given) {
        return given;
    }

    /** After {@link #read}: empty unless a default has changed the rows or their function since then (BATCH-07). */
    default Optional<Earlier> earlier() {
        return Optional.empty();
    }

    /** What {@link #read} and {@link #write} have counted, apart from the inputs that have an error. */
    default InputCounts counts() {
        return new InputCounts();
    }

    /** Called before {@link #read}. A task whose rows are token ids passes on each input's query and text, before it adds the input. */
    default void watchTexts(BiConsumer<Optional<String>, String> watcher) {}

    /** Called instead of {@link #read}, with the rows of one input. */
    default void assume(List<Bytes> rows) {}

    /** Whether each input has one row, whose cell is the vector of its output, unchanged. */
    default boolean writesWholeVectors() {
        return false;
    }

    /** Refuses inputs whose results cannot be printed, or written in the output's format. */
    default void requireDeliverable(InputLines lines) {}

    /** Called after {@link #read}. Checks that the output can be written before it asks for the {@code results}, which may cost money. */
    JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results);

    /** Passes on the first results of a failed job as CSV, one input at a time. */
    default void backUp(InputLines lines, Iterator<RowResult> results, Consumer<String> csv) {}
}
