package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeAdmitted;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeRuling;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A challenge that its subject has admitted, and that the court is trying (COURT-09).
 *
 * @param challenge the {@link Challenge}, from which jurors learn what to compute
 * @param reply the {@link ChallengeRuling} that returns to the subject
 * @param jurors the only ones that may be drawn; empty for all
 */
public record ReferredChallenge(ProcessId subject, Command challenge, Command reply, List<Identity> jurors) {
    private static final List<Ruling> RULINGS = Stream.of(
                    ChallengeOutcome.STANDS, ChallengeOutcome.FALSE, ChallengeOutcome.UNAVAILABLE)
            .map(outcome -> new Ruling(outcome.label(), Optional.empty()))
            .toList();

    public ReferredChallenge {
        jurors = List.copyOf(jurors);
    }

    boolean admits(Identity juror) {
        return jurors.isEmpty() || jurors.contains(juror);
    }

    static Filing filing(Challenge challenge, ChallengeAdmitted facts, CourtState.Founded court, Context context) {
        Backing fees = challenge.fees().orElseThrow();
        List<Hash> challenger = Stream.of(fees.owner(), fees.root()).distinct().toList();
        return new Filing(
                facts.question(),
                new Matter(
                        context.self(),
                        court.nextTrial(),
                        Stream.concat(challenger.stream(), facts.defendants().stream())
                                .distinct()
                                .toList(),
                        facts.question(),
                        "A challenge in " + context.sender(),
                        RULINGS,
                        withoutHearing(court.terms()),
                        facts.confidential(),
                        false,
                        Optional.empty(),
                        Optional.empty()),
                Stream.concat(challenger.stream(), facts.accused().stream())
                        .distinct()
                        .toList(),
                Amount.ZERO,
                Fund.of(fees),
                facts.raisedMillis(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(new ReferredChallenge(context.sender(), challenge, facts.reply(), facts.jurors())));
    }

    /** All evidence is in the challenge itself, or is disclosed to the drawn jurors. */
    private static CourtTerms withoutHearing(CourtTerms terms) {
        return new CourtTerms(
                terms.seats(),
                terms.fee(),
                terms.bond(),
                1,
                terms.sealMillis(),
                terms.openMillis(),
                terms.appealMillis(),
                terms.models());
    }

    Command verdict(ProcessId trial, int ruling) {
        return ((ChallengeRuling) reply).with(new ChallengeVerdict(trial, ChallengeOutcome.ofRuling(ruling)));
    }

    /**
     * COURT-12: adds the outvoted jurors that may be honest to the abstainers. The court decides this, and stored logs replay
     * to the same hashes only while the trial's matter and its settlement keep their fields.
     */
    static CourtCommand.Settle withExcusedJurors(CourtCommand.Settle votes) {
        Stream<Identity> excused = votes.liable().stream()
                .flatMap(panel -> panel.seats().stream())
                .filter(seat -> isExcused(seat.choice(), votes.ruling()))
                .map(JurySeat::juror);
        return new CourtCommand.Settle(
                votes.number(),
                votes.ruling(),
                votes.panels(),
                Stream.concat(votes.abstainers().stream(), excused).toList());
    }

    private static boolean isExcused(int vote, int ruling) {
        int unavailable = ChallengeOutcome.UNAVAILABLE.ruling();
        return ruling != 0
                && vote != JurySeat.SILENT
                && (vote == 0 || (vote == unavailable) != (ruling == unavailable));
    }
}
