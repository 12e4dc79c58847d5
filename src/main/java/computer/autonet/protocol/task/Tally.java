package computer.autonet.protocol.task;

import computer.autonet.base.Amount;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.scoring.Agreement;
import computer.autonet.protocol.scoring.OpenedVote;
import computer.autonet.protocol.scoring.Weights;
import computer.autonet.protocol.yuma.U16Matrix;
import computer.autonet.protocol.yuma.YumaEpoch;
import computer.autonet.protocol.yuma.YumaOutcome;
import computer.autonet.protocol.yuma.YumaParameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The result of a committee's opened votes: TASK-12 and TASK-13. */
sealed interface Tally {
    record Decided(TaskResult result) implements Tally {}

    /**
     * More than half of the seats can read too few truths.
     *
     * @param silent also the proposers whose truth more than half cannot read
     */
    record NoTruth(List<MemberKey> silent) implements Tally {}

    /** The committee agrees that no update can be read and repeated. */
    record NothingReadable(List<MemberKey> silent, List<MemberKey> wrong) implements Tally {}

    /** Too few votes, or no agreement. */
    record Failed() implements Tally {}

    /** Whether the vote has each revealed update in one place, and names truths that were revealed. */
    static boolean wellFormed(TaskState.Evidence evidence, Vote vote) {
        if (evidence.terms().verification().isAbstention(vote)) {
            return true;
        }
        var truths = new ArrayList<>(vote.unreadableTruths());
        truths.addAll(vote.oddTruths());
        if (!isAscending(vote.unreadableTruths())
                || !isAscending(vote.oddTruths())
                || truths.stream().distinct().count() < truths.size()
                || !evidence.truths().keySet().containsAll(truths)
                || !isAscending(vote.unaveraged())
                || !vote.scores().keySet().containsAll(vote.unaveraged())
                || !copiesFit(vote)
                || !evidence.terms().verification().acceptsFindings(evidence, vote)) {
            return false;
        }
        if (isBlind(evidence, vote)) {
            return vote.oddTruths().isEmpty()
                    && vote.scores().isEmpty()
                    && vote.rejected().isEmpty()
                    && vote.unreadable().isEmpty()
                    && vote.forged().isEmpty();
        }
        var named = new ArrayList<>(vote.scores().keySet());
        named.addAll(vote.rejected());
        named.addAll(vote.unreadable());
        named.addAll(vote.forged());
        named.sort(null);
        return named.equals(List.copyOf(evidence.solutions().keySet()))
                && isAscending(vote.rejected())
                && isAscending(vote.unreadable())
                && isAscending(vote.forged())
                && vote.scores().values().stream().allMatch(score -> score >= 0 && score <= Law.WHOLE);
    }

    /** TASK-21: only of accepted updates. */
    private static boolean copiesFit(Vote vote) {
        return vote.scores().keySet().containsAll(vote.copied().keySet())
                && vote.copied().values().stream().allMatch(part -> part > 0 && part <= Law.WHOLE);
    }

    private static boolean isBlind(TaskState.Evidence evidence, Vote vote) {
        return evidence.truths().size() - vote.unreadableTruths().size()
                < evidence.terms().leastTruths();
    }

    private static boolean isAscending(List<Identity> solvers) {
        return solvers.stream().sorted().distinct().toList().equals(solvers);
    }

    static Tally of(TaskState.Opening opening) {
        TaskState.Evidence evidence = opening.seating().evidence();
        int seats = opening.seats().size();
        if (2 * opening.seatsWithoutData() > seats) {
            return new Failed();
        }
        List<OpenedVote> votes = new ArrayList<>();
        int blind = 0;
        for (Map.Entry<Identity, Vote> entry : opening.votes().entrySet()) {
            Vote vote = entry.getValue();
            if (isBlind(evidence, vote)) {
                blind++;
            }
            votes.add(new OpenedVote(entry.getKey(), vote.scores(), view(vote)));
        }
        if (2 * blind > seats) {
            List<Identity> unreadable = evidence.truths().keySet().stream()
                    .filter(proposer -> 2
                                    * opening.votes().values().stream()
                                            .filter(vote ->
                                                    vote.unreadableTruths().contains(proposer))
                                            .count()
                            > seats)
                    .toList();
            return new NoTruth(MemberKey.together(evidence.silent(), MemberKey.all(Role.PROPOSER, unreadable)));
        }
        Agreement agreement = Agreement.among(
                evidence.terms().law(), votes, seats, evidence.solutions().keySet());
        return agreement instanceof Agreement.Reached reached ? epoch(opening, reached) : new Failed();
    }

    /** TASK-12: coordinators agree when they saw the same predictions, and judged truths and updates alike. */
    private static Hash view(Vote vote) {
        return vote.extend(Commitment.tagged("autonet/view/1")
                .with(vote.evidence())
                .withAll(Commitments.addresses(vote.unreadableTruths()))
                .withAll(Commitments.addresses(vote.oddTruths()))
                .withAll(Commitments.addresses(vote.unaveraged()))
                .withAll(Commitments.addresses(vote.rejected()))
                .withAll(Commitments.addresses(vote.unreadable()))
                .withAll(Commitments.addresses(vote.forged()))
                .withAll(Commitments.copied(vote))
                .hash());
    }

    private static Tally epoch(TaskState.Opening opening, Agreement.Reached reached) {
        TaskState.Evidence evidence = opening.seating().evidence();
        // They all have the same view.
        Vote agreed = Tables.at(opening.votes(), reached.standing().get(0).coordinator());
        List<Identity> solvers = evidence.solutions().keySet().stream()
                .filter(solver -> !agreed.unreadable().contains(solver)
                        && !agreed.forged().contains(solver))
                .toList();
        List<MemberKey> unreadable = MemberKey.all(Role.SOLVER, agreed.unreadable());
        List<MemberKey> silent = MemberKey.together(
                evidence.silent(),
                MemberKey.together(MemberKey.all(Role.PROPOSER, agreed.unreadableTruths()), unreadable));
        // TASK-16, TASK-17.
        List<MemberKey> wrong = MemberKey.together(
                MemberKey.all(Role.PROPOSER, agreed.oddTruths()), MemberKey.all(Role.SOLVER, agreed.forged()));
        if (solvers.isEmpty() && evidence.withheld().isEmpty()) {
            return new NothingReadable(silent, wrong);
        }
        Identity escrow = Weights.escrow(evidence.terms().project());
        List<Identity> columns =
                Stream.concat(solvers.stream(), Stream.of(escrow)).sorted().toList();
        Map<Identity, Seat> seats = new HashMap<>();
        opening.seats().forEach(seat -> seats.put(seat.coordinator(), seat));
        int[][] weights = new int[reached.standing().size()][];
        int[][] bonds = new int[reached.standing().size()][];
        for (int i = 0; i < weights.length; i++) {
            OpenedVote vote = reached.standing().get(i);
            SortedMap<Identity, Integer> known =
                    Tables.at(seats, vote.coordinator()).bonds();
            weights[i] =
                    Weights.of(vote, columns, escrow, evidence.terms().solvers().size());
            bonds[i] = columns.stream()
                    .mapToInt(solver -> known.getOrDefault(solver, 0))
                    .toArray();
        }
        // TASK-12: stake has weighed in the draw, and does not weigh again in the vote.
        YumaOutcome outcome = YumaEpoch.compute(
                YumaParameters.of(evidence.terms().law()),
                Collections.nCopies(weights.length, Amount.ofTokens(1)),
                U16Matrix.of(columns.size(), weights),
                U16Matrix.of(columns.size(), bonds));
        return outcome instanceof YumaOutcome.Decided decided
                ? result(opening, reached, decided, agreed, columns, silent, wrong)
                : new Failed();
    }

    private static Tally result(
            TaskState.Opening opening,
            Agreement.Reached reached,
            YumaOutcome.Decided decided,
            Vote agreed,
            List<Identity> columns,
            List<MemberKey> silent,
            List<MemberKey> wrong) {
        TaskState.Evidence evidence = opening.seating().evidence();
        List<Update> accepted = new ArrayList<>();
        SortedMap<Identity, Long> incentives = new TreeMap<>();
        for (Identity solver : agreed.scores().keySet()) {
            accepted.add(Tables.at(evidence.solutions(), solver));
            incentives.put(solver, decided.incentive().get(columns.indexOf(solver)));
        }
        SortedMap<Identity, Long> dividends = new TreeMap<>();
        List<Seat> bonds = new ArrayList<>();
        for (int i = 0; i < reached.standing().size(); i++) {
            OpenedVote vote = reached.standing().get(i);
            dividends.put(vote.coordinator(), decided.dividend().get(i));
            SortedMap<Identity, Integer> row = new TreeMap<>();
            for (int j = 0; j < columns.size(); j++) {
                row.put(columns.get(j), decided.bonds().at(i, j));
            }
            bonds.add(new Seat(vote.coordinator(), row));
        }
        List<Identity> truths = evidence.truths().keySet().stream()
                .filter(proposer -> !agreed.unreadableTruths().contains(proposer)
                        && !agreed.oddTruths().contains(proposer))
                .toList();
        VerificationPolicy verification = evidence.terms().verification();
        List<Update> ordered = verification.averagingOrder(evidence.terms(), accepted);
        return new Decided(new TaskResult(
                truths,
                ordered,
                agreed.unaveraged(),
                agreed.rejected(),
                MemberKey.together(silent, opening.silentCoordinators()),
                wrong,
                reached.deviating(),
                incentives,
                agreed.copied(),
                dividends,
                bonds,
                opening.seats(),
                Optional.empty(),
                agreed.report(),
                RoundPolicies.settlement(evidence.terms()).keepsEvidence() ? evidence.beacon() : Optional.empty(),
                verification.deferredCommitments(evidence, ordered)));
    }
}
