package computer.autonet.protocol.constitution;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import java.util.List;
import java.util.Optional;

/**
 * What a court needs from the constitution before it opens a review (CONST-12).
 *
 * @param amendments the adopted texts, ready to follow the question; empty if there are none
 * @param reportCourt the only court that hears reports of projects
 * @param guardians empty once members have replaced them
 */
public record Citation(String amendments, Optional<ProcessId> reportCourt, List<Identity> guardians) {
    /** Judges never shorten a question, so it must fit in a model's context. This is about 5,000 tokens. */
    private static final int MAX_CHARACTERS = 20_000;

    public Citation {
        guardians = List.copyOf(guardians);
    }

    public static Citation of(ConstitutionState state, Genesis genesis) {
        return new Citation(
                amendments(state), state.reportCourt(genesis), state.membersDecide() ? List.of() : genesis.guardians());
    }

    /** A later text can reverse an earlier one, so the oldest are the first to be left out. */
    static String amendments(ConstitutionState state) {
        List<String> texts = state.amendments().entrySet().stream()
                .filter(row -> row.getValue().isText() && row.getValue().verdict() == ConstitutionState.Verdict.ADOPTED)
                .map(row -> "\n" + row.getKey() + ". " + row.getValue().title() + ": "
                        + row.getValue().text())
                .toList();
        if (texts.isEmpty()) {
            return "";
        }
        int omitted = 0;
        int length = texts.stream().mapToInt(String::length).sum();
        while (length > MAX_CHARACTERS) {
            length -= texts.get(omitted++).length();
        }
        return "\n\nThese adopted amendments bind like the principles:"
                + (omitted == 0 ? "" : "\n(" + omitted + " older ones are left out)")
                + String.join("", texts.subList(omitted, texts.size()));
    }
}
