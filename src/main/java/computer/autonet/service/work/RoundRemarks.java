package computer.autonet.service.work;

import computer.autonet.base.Identity;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Describes the penalised participants and excluded updates of an attempt, for the output of nodes and the demo
 * (NODE-09).
 */
public record RoundRemarks(
        List<Identity> unaveraged, List<Identity> rejected, List<Identity> silent, List<Identity> forged) {
    public RoundRemarks {
        unaveraged = List.copyOf(unaveraged);
        rejected = List.copyOf(rejected);
        silent = List.copyOf(silent);
        forged = List.copyOf(forged);
    }

    public static RoundRemarks in(RoundSummary round) {
        return new RoundRemarks(
                round.unaveraged(),
                round.rejected(),
                round.silent(),
                round.wrong().stream().map(MemberKey::identity).toList());
    }

    /** The end of a line, such as {@code " (rejected: a, b) (silent: c)"}; empty where there is nothing to say. */
    public String text(Function<Identity, String> name) {
        return group("not averaged", unaveraged, name)
                + group("rejected", rejected, name)
                + group("silent", silent, name)
                + group("forged, slashed", forged, name);
    }

    private static String group(String what, List<Identity> members, Function<Identity, String> name) {
        return members.isEmpty()
                ? ""
                : members.stream().map(name).collect(Collectors.joining(", ", " (" + what + ": ", ")"));
    }
}
