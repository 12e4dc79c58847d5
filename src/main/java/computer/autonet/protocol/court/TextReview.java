package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.Ruling;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Whether a text can stand beside the principles of the constitution (COURT-07). */
final class TextReview {
    /**
     * A ruling for each principle would divide those who see a violation, and each of them would risk its bond for naming another one
     * than most.
     */
    static final List<Ruling> FITS_OR_NOT =
            List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));

    /** JOIN-05. */
    private static final Pattern PROJECT_REVIEW = Pattern.compile("Does [0-9a-f]{64} respect all the principles\\?");

    private TextReview() {}

    /** The owner writes such a claim, so the court adds the amendments. */
    static boolean isOfProject(String question) {
        return PROJECT_REVIEW.matcher(question).matches();
    }

    static Optional<Refusal> unfit(ConstitutionalText judged, Founded state) {
        int length = judged.title().length() + judged.text().length();
        if (judged.amendment() < 1 || length > CourtRules.MAX_TEXT) {
            return CourtRules.refuse(
                    "amendment " + judged.amendment() + " with " + length + " characters",
                    "send it word for word as the constitution has it");
        }
        return isTried(judged.hash(), state)
                ? Optional.of(new Refusal(
                        Code.ALREADY_DONE, "this text is being judged", "appeal if you do not agree with the ruling"))
                : Optional.empty();
    }

    static boolean isTried(Hash text, Founded state) {
        return state.trials().values().stream()
                .anyMatch(docket ->
                        !docket.over() && docket.text().filter(text::equals).isPresent());
    }

    /** Another has perhaps paid for the same meanwhile. */
    static void begin(
            ConstitutionCommand.Refer asked,
            ConstitutionEvent.Referred about,
            CourtTransition sitting,
            Context context) {
        if (unfit(asked.text(), sitting.state()).isPresent()) {
            sitting.release(Fund.of(asked.fees()));
        } else {
            sitting.begin(filing(asked.text(), asked.fees(), about, sitting.state(), context), List.of());
        }
    }

    /** Nobody brings evidence: whoever pays could, and whoever is against it could not. */
    private static Filing filing(
            ConstitutionalText judged, Backing lock, ConstitutionEvent.Referred about, Founded state, Context context) {
        String adopted = about.amendments().isEmpty()
                ? ""
                : about.amendments() + "\nThe text may change or repeal these amendments, but no principle.";
        return new Filing(
                "amendment " + judged.amendment(),
                matter(judged.title(), judged.text(), adopted, state, context),
                Stream.of(lock.owner(), lock.root(), judged.author().address())
                        .distinct()
                        .toList(),
                Amount.ZERO,
                Fund.of(lock),
                about.knownMillis(),
                Optional.of(judged.hash()),
                Optional.empty(),
                Optional.empty());
    }

    static Matter matter(String title, String text, String amendments, Founded state, Context context) {
        return new Matter(
                context.self(),
                state.nextTrial(),
                List.of(),
                ConstitutionalText.question(context.genesis().principles()) + amendments,
                title + "\n\n" + text,
                FITS_OR_NOT,
                state.terms());
    }

    /** The constitution hears a ruling, and nothing if there is none. */
    static void tell(Docket docket, int ruling, CourtTransition sitting) {
        Optional<Hash> text = ruling > 0 ? docket.text() : Optional.empty();
        text.ifPresent(judged -> sitting.tellConstitution(new ConstitutionCommand.Pronounce(judged, ruling == 1)));
    }
}
