package computer.autonet.protocol.project;

import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The published rounds of a project that are not final.
 *
 * @param pending in the order of rounds; a withdrawn round stays here until it is settled
 */
public record RoundFinality(List<PendingRound> pending, List<WithdrawnModel> withdrawn) {
    static final RoundFinality ALL_FINAL = new RoundFinality(List.of(), List.of());

    public RoundFinality {
        pending = List.copyOf(pending);
        withdrawn = List.copyOf(withdrawn);
    }

    public Optional<PendingRound> of(ProcessId task) {
        return pending.stream().filter(round -> round.task().equals(task)).findFirst();
    }

    public Optional<ProcessId> withdrawnBy(int round) {
        return withdrawn.stream()
                .filter(model -> model.round() == round)
                .map(WithdrawnModel::trial)
                .findFirst();
    }

    /** When the oldest challenge window closes; 0 while there is none or it is being tried. Later rounds depend on it, and wait. */
    long dueMillis() {
        return pending.isEmpty()
                        || pending.get(0).checks().isPresent()
                        || pending.get(0).openChallenges() > 0
                ? 0
                : pending.get(0).closesMillis();
    }

    boolean holds(MemberKey member) {
        return pending.stream().anyMatch(round -> round.holds(member));
    }

    RoundFinality with(PendingRound round) {
        return new RoundFinality(
                Stream.concat(pending.stream(), Stream.of(round)).toList(), withdrawn);
    }

    RoundFinality withoutOldest() {
        return new RoundFinality(pending.subList(1, pending.size()), withdrawn);
    }

    RoundFinality withdrawing(List<Integer> rounds, ProcessId trial) {
        return new RoundFinality(
                pending,
                Stream.concat(withdrawn.stream(), rounds.stream().map(round -> new WithdrawnModel(round, trial)))
                        .toList());
    }

    RoundFinality updateAll(UnaryOperator<PendingRound> change) {
        return new RoundFinality(pending.stream().map(change).toList(), withdrawn);
    }

    RoundFinality update(ProcessId task, UnaryOperator<PendingRound> change) {
        return updateAll(round -> round.task().equals(task) ? change.apply(round) : round);
    }
}
