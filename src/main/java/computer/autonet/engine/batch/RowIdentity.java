package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

/**
 * Decides which rows have the same answer (BATCH-12).
 *
 * @param function identifies everything besides the input on which an answer depends
 * @param essence removes from an input what has no effect on its answer
 * @param seed reads an input's sampling seed, if the essence may lack it
 */
public record RowIdentity(Hash function, UnaryOperator<Bytes> essence, Optional<ToLongFunction<Bytes>> seed) {
    public static RowIdentity of(Hash function) {
        return new RowIdentity(function, UnaryOperator.identity(), Optional.empty());
    }

    /** The same rule for answers from one source, which are not mixed with those from others. */
    public RowIdentity within(String source) {
        return new RowIdentity(Hash.digest("autonet/answers/1 " + source + " " + function.toHex()), essence, seed);
    }

    AnswerKey key(BatchRow row) {
        return new AnswerKey(
                Hash.digest(function.toArray(), essence.apply(row.input()).toArray()));
    }
}
