package computer.autonet.protocol.court;

import static computer.autonet.protocol.court.CourtRules.MAX_NAME;
import static computer.autonet.protocol.court.CourtRules.MAX_PARTIES;
import static computer.autonet.protocol.court.CourtRules.MAX_RULINGS;
import static computer.autonet.protocol.court.CourtRules.MAX_TEXT;

import computer.autonet.base.Hash;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A claim: parties bring evidence, and the ruling says who gets the sum (COURT-04). */
final class Dispute {
    private Dispute() {}

    static Optional<Refusal> unfit(CourtCommand.Claim claim) {
        if (claim.question().isBlank()
                || claim.question().length() > MAX_NAME
                || claim.text().length() > MAX_TEXT
                || claim.parties().size() > MAX_PARTIES
                || claim.rulings().isEmpty()
                || claim.rulings().size() > MAX_RULINGS
                || claim.rulings().stream()
                        .map(Ruling::text)
                        .anyMatch(text -> text.isBlank() || text.length() > MAX_NAME)) {
            return CourtRules.refuse(
                    "a question of " + claim.question().length() + " characters, a text of "
                            + claim.text().length() + ", "
                            + claim.parties().size() + " parties, "
                            + claim.rulings().size() + " rulings",
                    "ask in 1 to " + MAX_NAME + " characters, explain in " + MAX_TEXT + ", and offer 1 to "
                            + MAX_RULINGS + " rulings that are told in " + MAX_NAME + " each");
        }
        // TRIAL-07
        return claim.confidential() && !claim.text().isEmpty()
                ? CourtRules.refuse(
                        "a private claim with a text that everybody can read", "leave it out, and bring it as evidence")
                : Optional.empty();
    }

    /** Whether it is a public question without a sum, images or other parties. */
    static boolean isBare(CourtCommand.Claim claim) {
        return claim.sum().isZero()
                && claim.parties().isEmpty()
                && claim.images().isEmpty()
                && !claim.confidential()
                && claim.rulings().stream().allMatch(ruling -> ruling.payee().isEmpty());
    }

    /** TRIAL-12, TRIAL-16. */
    static Optional<Refusal> unfitForJudges(CourtCommand.Claim claim, Law law) {
        if (claim.recomputed()) {
            return isBare(claim)
                    ? RulesFeature.MODEL_REVIEWS.unlessEnacted(law)
                    : CourtRules.refuse(
                            "a claim to recompute is private, or has a sum, images or other parties", "leave them out");
        }
        if (claim.images().isEmpty()) {
            return Optional.empty();
        }
        return claim.confidential()
                ? CourtRules.refuse("a private claim with images that everybody can see", "bring them as evidence")
                : RulesFeature.JUDGED_IMAGES.unlessEnacted(law);
    }

    /** Whoever could be paid is a party, too. */
    static Filing filing(CourtCommand.Claim claim, Backing lock, Founded state, Context context) {
        Stream<Hash> payees = claim.rulings().stream().flatMap(ruling -> ruling.payee().stream());
        List<Hash> parties = Stream.of(Stream.of(lock.owner(), lock.root()), claim.parties().stream(), payees)
                .flatMap(some -> some)
                .distinct()
                .toList();
        return new Filing(
                claim.question(),
                new Matter(
                        context.self(),
                        state.nextTrial(),
                        parties,
                        claim.question(),
                        claim.text(),
                        claim.rulings(),
                        state.terms(),
                        claim.confidential(),
                        claim.recomputed(),
                        Optional.empty(),
                        Optional.empty()),
                parties,
                claim.sum(),
                Fund.of(lock),
                context.timestampMillis(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Who gets the sum. */
    static Optional<Payment> award(Docket docket, int ruling) {
        return ruling == 0 || docket.sum().isZero()
                ? Optional.empty()
                : docket.rulings().get(ruling - 1).payee().map(payee -> new Payment(payee, docket.sum()));
    }
}
