package computer.autonet.service.local;

import computer.autonet.audit.TimeMarks;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.ProcessState;
import java.util.function.Consumer;

/** Requests time marks as a node does (PROC-30), for networks without one, whose clocks can jump by days. */
public final class Timekeeper {
    private static final SigningKey NODE =
            Ed25519Key.ofSeed(Hash.digest("timekeeper").toArray());

    private final Hash network;
    private final ProcessId committee;
    private final Consumer<Input.Signed> toCommittee;
    private final TimeMarks marks = new TimeMarks();
    private long nonce;

    /** @param toCommittee has the committee record a message */
    public Timekeeper(Hash network, Consumer<Input.Signed> toCommittee) {
        this.network = network;
        this.committee = ProcessId.committee(network);
        this.toCommittee = toCommittee;
    }

    public TimeMarks marks() {
        return marks;
    }

    /** Whether a host may record this entry after this state. The committee is asked for a mark first if there is none for it. */
    public boolean allows(ProcessState<?> before, Draft entry) {
        Kind kind = before.id().kind();
        Law law = entry.law().orElse(before.law());
        if (!marks.horizon().allows(kind, entry.timestampMillis(), law)) {
            var act = new CommitteeCommand.MarkTime();
            var message = MessageCodec.sign(NODE, network, committee, act, nonce + 1, entry.timestampMillis() + 60_000);
            toCommittee.accept(((MessageCodec.Accepted) MessageCodec.parse(message.raw(), network)).input());
        }
        return marks.horizon().allows(kind, entry.timestampMillis(), law);
    }

    /** The entry as a host records it, where the committee always answers. */
    public Draft bound(ProcessState<?> before, Draft entry) {
        if (!allows(before, entry)) {
            throw new IllegalStateException("the committee has not marked the time");
        }
        return marks.horizon().bound(before.id().kind(), entry, entry.law().orElse(before.law()));
    }

    /** @param after the state of any process after each of its entries */
    public void recorded(ProcessState<?> after) {
        if (after.id().equals(committee)) {
            marks.take(after);
            nonce = Kernel.lastNonce(after, NODE.identity());
        }
    }
}
