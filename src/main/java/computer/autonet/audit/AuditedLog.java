package computer.autonet.audit;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.process.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * What is left of a log that was read.
 *
 * @param state kept only if the ledger or the laws need it, so that finished projects take little memory
 * @param blobs by name, each with the slot that names it first
 * @param outsiders senders of messages whose source entries are outside the folder
 * @param recomputed false if a lost blob prevented the check of a computed result
 */
record AuditedLog(
        LogHead head,
        Optional<ProcessState<?>> state,
        List<AuditReport.Withdrawn> withdrawn,
        long messages,
        Traffic traffic,
        SortedMap<String, Long> blobs,
        Set<ProcessId> outsiders,
        boolean recomputed,
        Optional<Finding> problem) {
    static LogHead headOf(ProcessState<?> state) {
        return new LogHead(state.nextSlot(), state.head(), StateCodec.root(state));
    }

    static Optional<ProcessState<?>> ifNeeded(ProcessState<?> state) {
        return Set.of(Kind.ACCOUNT, Kind.DAO, Kind.CONSTITUTION)
                        .contains(state.id().kind())
                ? Optional.of(state)
                : Optional.empty();
    }
}
