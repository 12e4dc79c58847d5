package computer.autonet.protocol.program;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.protocol.message.Tag;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How a program began.
 *
 * @param owner who signed for it, or the program that founded it
 * @param module its code, a blob
 * @param tags of the message that founded it
 * @param strict whether its module must pass the checks of PROG-24
 */
public record Spawn(Hash owner, BlobId module, List<Tag> tags, boolean strict) {
    static final String ACCEPTED = "Accept-From";

    /** All programs, among the ids in {@link #accepted}. */
    public static final String PROGRAMS = "programs";

    private static final String ASSIGNED = "Accept-Assigned";
    private static final Set<String> TRUST =
            Set.of(ACCEPTED, ASSIGNED, Attesters.NAMED, Attesters.NEEDED, BondTerms.BOND, BondTerms.WINDOW);

    public Spawn {
        tags = List.copyOf(tags);
    }

    /** What the tag names: {@code programs}, and ids of senders. */
    private static List<String> accepted(String value) {
        return List.of(value.split(" *, *", -1));
    }

    /** Whether that is how the tag is written. */
    static boolean isAccepted(String value) {
        return accepted(value).stream()
                .allMatch(sender ->
                        sender.equals(PROGRAMS) || ProgramState.id(sender).isPresent());
    }

    /** PROG-13: whom it takes messages of beside its owner, as ids and {@code programs}; nothing if it takes anybody's. */
    public Optional<List<String>> accepted() {
        return Letter.value(tags, ACCEPTED).map(Spawn::accepted);
    }

    /** PROG-16: whether the program takes messages that were sent to others. Whoever signed them did not mean it. */
    public boolean acceptsAssigned() {
        return Letter.value(tags, ASSIGNED).filter("yes"::equals).isPresent();
    }

    /** Whom it believes, as its founder has written it: whose messages it takes, and what it takes for an answer to count. */
    public List<Tag> trust() {
        return tags.stream().filter(tag -> TRUST.contains(tag.name())).toList();
    }

    /** PROG-22. */
    public Optional<TrainedModel> model() {
        return TrainedModel.of(tags);
    }

    /** PROG-13: whether the program takes messages of this sender. */
    boolean accepts(Hash sender, boolean isProgram) {
        Optional<List<String>> named = accepted();
        return named.isEmpty()
                || sender.equals(owner)
                || isProgram && named.get().contains(PROGRAMS)
                || named.get().contains(ProgramState.text(sender));
    }
}
