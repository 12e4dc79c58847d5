package computer.autonet.process.access;

import computer.autonet.base.Bytes;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;

/** The result of a submission or query. */
public sealed interface Reply {
    record Accepted(Receipt receipt) implements Reply {}

    /** What a computation says to a question. */
    record Computed(Bytes result) implements Reply {}

    record Refused(Refusal refusal) implements Reply {}
}
