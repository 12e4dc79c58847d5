package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** The states and logs of processes, from a node's own journal or through a client. */
public interface ProcessReads {
    /** The state of a process now, or a part of it. */
    CompletionStage<ProcessView> query(ProcessId process, Question question);

    /** The entries from a slot on that stand now, as they are stored. */
    Source<Bytes, NotUsed> entries(ProcessId process, long fromSlot);

    /** The entry of one slot, as it is stored; empty if there is none yet. */
    default Source<Bytes, NotUsed> entry(ProcessId process, long slot) {
        return entries(process, slot).take(1);
    }
}
