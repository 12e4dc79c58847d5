package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.protocol.process.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * The gateway's access to the processes of the network, wherever they run. A stage or stream that fails carries a {@link
 * Problem}, or an unexpected exception.
 */
public interface ProcessAccess extends ProcessReads {
    /** Has a signed message of this network recorded, or returns the receipt of when it was. */
    CompletionStage<Receipt> submit(MessageCodec.Accepted message);

    /** Whether anything is recorded of a process. */
    CompletionStage<Boolean> hasBegun(ProcessId process);

    /**
     * Shows the state of a process, and what a table of it has under a key, to whoever knows its root.
     *
     * @param table or empty
     * @return an {@code autonet.v1.StateProof}, or no bytes if the state has no such table
     */
    CompletionStage<Bytes> prove(ProcessId process, String table, Bytes key);

    /** Asks a process what only a computation can answer (PROC-28). */
    CompletionStage<Bytes> consult(ProcessId process, Bytes question);

    /** The entries from a slot on as they are stored, then each new one, without end. */
    Source<Bytes, NotUsed> watch(ProcessId process, long fromSlot);

    /**
     * The next entry, as soon as it is recorded.
     *
     * @param slot that follows the last entry that the caller knows
     * @return nothing if {@link #entries} has it already; fails when the time is over
     */
    CompletionStage<Optional<Bytes>> next(ProcessId process, long slot, Duration patience);

    /** The processes of these kinds, or of all if there are none, whose hash has the prefix. */
    Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix);

    /** The logs of these kinds, or of all if there are none, that have grown since a cursor (JRN-23). */
    CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds);
}
