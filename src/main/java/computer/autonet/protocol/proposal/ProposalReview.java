package computer.autonet.protocol.proposal;

import computer.autonet.base.ProcessId;

/** What language-model judges found about a proposal (VOTE-15). */
public record ProposalReview(ProcessId trial, Finding finding) {
    /** {@code UNDECIDED} covers a missing panel, a missing majority and abstentions. */
    public enum Finding {
        UNDECIDED,
        CONSISTENT,
        VIOLATES
    }
}
