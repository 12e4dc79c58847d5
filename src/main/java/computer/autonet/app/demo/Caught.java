package computer.autonet.app.demo;

import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.function.Predicate;

/** By what a participant was found out, as the summaries of attempts tell. */
final class Caught {
    private Caught() {}

    static String by(List<RoundSummary> rounds, DemoParticipants.Player player, Attempts attempts) {
        var key = new MemberKey(player.role(), player.identity());
        Attempts.Balance balance = attempts.balance(key);
        if (attempts.missedAForcedError(player.identity())) {
            return "a forced error";
        }
        if (any(rounds, round -> round.wrong().contains(key))) {
            return switch (player.role()) {
                case SOLVER -> "its training, repeated";
                case PROPOSER -> "a truth unlike the others'";
                case COORDINATOR, AGGREGATOR -> "a false signature";
            };
        }
        if (any(rounds, round -> round.silent().contains(player.identity()))) {
            return player.role() == Role.PROPOSER ? "a missing truth" : "silence";
        }
        if (player.role() == Role.SOLVER
                && any(rounds, round -> round.rejected().contains(player.identity()))) {
            return "measurement";
        }
        // A summary does not name aggregators that were silent; their stake tells.
        if (player.role() == Role.AGGREGATOR && !balance.charged().isZero()) {
            return "silence";
        }
        boolean earned = !balance.earned().isZero();
        if (!earned && !player.behaviour().comesInTime()) {
            return "never drawn";
        }
        return player.role() == Role.COORDINATOR && !earned ? "evidence unlike the others'" : "nothing";
    }

    private static boolean any(List<RoundSummary> rounds, Predicate<RoundSummary> which) {
        return rounds.stream().anyMatch(which);
    }
}
