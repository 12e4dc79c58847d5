package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.market.MarketCommand;

/** How a request to one provider ended. */
public sealed interface RequestOutcome {
    /** The answer is paid. File {@code challenge} if it proves false. */
    record Answered(PaidAnswer answer, MarketCommand.ChallengeAnswer challenge) implements RequestOutcome {}

    /** The answer is paid, but is missing, does not decrypt or does not match its root. Filing {@code challenge} refunds it. */
    record Unreadable(Amount cost, MarketCommand.ChallengeAnswer challenge) implements RequestOutcome {}

    /** The request was refused, declined or missed, and costs nothing. */
    record Unpaid(RefusedException reason) implements RequestOutcome {}
}
