package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether a proposal is adopted, where the charter has jurors decide (COURT-08). */
final class Referral {
    private static final List<Ruling> ADOPT_OR_NOT =
            List.of(new Ruling("adopt it", Optional.empty()), new Ruling("leave things as they are", Optional.empty()));

    private Referral() {}

    static Optional<Refusal> unfit(ProcessId proposal, Founded state, Law law) {
        if (proposal.kind() != ProposalRules.KIND) {
            return CourtRules.refuse(proposal + " is no proposal", "name a proposal, or claim something");
        }
        return state.terms().models() > 0 && !RulesFeature.PROPOSAL_REVIEWS.isEnacted(law)
                ? CourtRules.refuse(
                        "language models judge here", "people decide about proposals: take it to another court")
                : Optional.empty();
    }

    /** Language models only review a proposal (VOTE-15); people decide about it. */
    static ProposalCommand request(Backing fees, Founded state) {
        return state.terms().models() > 0 ? new ProposalCommand.BeginReview(fees) : new ProposalCommand.Refer(fees);
    }

    /** The fees in one of those requests. */
    static Optional<Backing> fees(Command request) {
        if (request instanceof ProposalCommand.BeginReview review) {
            return Optional.of(review.fees());
        }
        return request instanceof ProposalCommand.Refer refer ? Optional.of(refer.fees()) : Optional.empty();
    }

    static void begin(Backing fees, ProposalEvent.Referred about, CourtTransition sitting, Context context) {
        Filing filing = filing(fees, about, sitting.state(), context);
        if (sitting.state().terms().models() > 0) {
            sitting.review(filing, List.of());
        } else {
            sitting.open(filing);
        }
    }

    /** @param about what the proposal has said of itself */
    private static Filing filing(Backing fees, ProposalEvent.Referred about, Founded state, Context context) {
        List<Hash> author = Stream.of(fees.owner(), fees.root()).distinct().toList();
        return new Filing(
                about.title(),
                state.terms().models() > 0
                        ? TextReview.matter(about.title(), about.text(), "", state, context)
                        : new Matter(
                                context.self(),
                                state.nextTrial(),
                                author,
                                about.title(),
                                about.text(),
                                ADOPT_OR_NOT,
                                state.terms()),
                Stream.concat(author.stream(), about.paid().stream()).distinct().toList(),
                Amount.ZERO,
                Fund.of(fees),
                about.openedMillis(),
                Optional.empty(),
                Optional.of(context.sender()),
                Optional.empty());
    }

    /** Without a ruling a jury has not adopted it, and a review leaves it to the members. */
    static void tell(Docket docket, int ruling, CourtTransition sitting) {
        docket.proposal()
                .ifPresent(about -> sitting.acts()
                        .send(
                                about,
                                sitting.state().terms().models() > 0
                                        ? new ProposalCommand.EndReview(
                                                new ProposalReview(docket.trial(), finding(ruling)))
                                        : new ProposalCommand.Judge(ruling == 1)));
    }

    private static ProposalReview.Finding finding(int ruling) {
        return switch (ruling) {
            case 0 -> ProposalReview.Finding.UNDECIDED;
            case 1 -> ProposalReview.Finding.CONSISTENT;
            default -> ProposalReview.Finding.VIOLATES;
        };
    }
}
