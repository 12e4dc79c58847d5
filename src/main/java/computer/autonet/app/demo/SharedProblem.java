package computer.autonet.app.demo;

import static computer.autonet.app.demo.Citizens.PATIENCE_MILLIS;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.ml.data.DataSets;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.problem.Numbers;
import computer.autonet.protocol.problem.Piece;
import computer.autonet.protocol.problem.Plan;
import computer.autonet.protocol.problem.ProblemCommand;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.protocol.problem.ProblemState.Posed;
import computer.autonet.protocol.problem.ProblemTerms;
import computer.autonet.protocol.problem.Reducer;
import computer.autonet.protocol.problem.Team;
import computer.autonet.protocol.problem.Work;
import computer.autonet.protocol.proposal.ProposalState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Three organisations add up parts of a data set, and one of them lies; the sums of all parts classify better than those of one. */
final class SharedProblem {
    private static final int PART = 400;
    private static final int PARTS = 3;
    private static final long LOOK_MILLIS = 250;
    private static final Amount FUND = Amount.ofTokens(50);
    private static final List<String> OWNERS = List.of("ann", "ben", "cem");
    private static final String LIAR = "cem";

    private final Citizens people;
    private final BeaconMakers committee;
    private final DigitSums digits = new DigitSums(DataSets.digits().examples());

    SharedProblem(Citizens people, BeaconMakers committee) {
        this.people = people;
        this.committee = committee;
    }

    /**
     * How well sums tell other digits apart.
     *
     * @param parts those of each part, and {@code together} those of all
     */
    record Result(List<Double> parts, double together) {
        Result {
            parts = List.copyOf(parts);
        }
    }

    Result solve() throws InterruptedException {
        people.say("");
        people.say("Three organisations build a digit classifier from sums of images; one of them lies:");
        ProcessId problem = pose();
        List<ProcessId> organisations = new ArrayList<>();
        for (String owner : OWNERS) {
            organisations.add(enter(owner, problem));
        }
        Posed solved = answer(problem);
        people.say("    all three computed each part, and the majority's answer counts");
        people.say("    %s's organisation gave wrong sums for one part, and lost its stake on that part", LIAR);
        people.say(
                "    treasuries of %s: %s ATN, from %s each",
                String.join(", ", OWNERS),
                organisations.stream().map(this::treasury).map(Amount::toString).collect(Collectors.joining(", ")),
                FUND);
        return new Result(
                solved.answers().values().stream()
                        .map(part -> digits.accuracy(part, PARTS * PART))
                        .toList(),
                digits.accuracy(solved.result().orElseThrow(), PARTS * PART));
    }

    private ProcessId pose() {
        List<Piece> pieces = new ArrayList<>();
        for (int part = 0; part < PARTS; part++) {
            pieces.add(new Piece(
                    "images " + (part * PART + 1) + " to " + (part + 1) * PART,
                    "Add up each pixel of the images of each digit, and count them.",
                    digits.size(),
                    0,
                    List.of(),
                    Amount.ofTokens(1),
                    ""));
        }
        var terms = new ProblemTerms(
                OWNERS.size(), Amount.ofTokens(2), PATIENCE_MILLIS, PATIENCE_MILLIS, 10 * PATIENCE_MILLIS);
        var plan = new Plan("Digits", "", pieces, Reducer.SUM, terms, Optional.empty());
        return people.create("dana", new ProblemCommand.Pose(people.who("dana"), plan), plan.cost());
    }

    /** An organisation of one, whose owner answers for it. */
    private ProcessId enter(String owner, ProcessId problem) throws InterruptedException {
        ProcessId dao = people.found(
                owner,
                owner + "'s",
                Citizens.charter(new Electorate.Named(), new Procedure.Signatures(1, PATIENCE_MILLIS)),
                List.of(people.who(owner)),
                FUND);
        var lock = ProblemCommand.Enter.lock(problem, people.who(owner), Amount.ofTokens(20), people.now());
        ProcessId proposal = people.act(owner, dao, Citizens.proposal("Join in", new Measure.Entrust(lock)))
                .created()
                .get(0);
        people.until(proposal, ProposalState.Voting.class);
        people.vote(owner, proposal, 1);
        return dao;
    }

    private Amount treasury(ProcessId organisation) {
        return people.state(ProcessId.owned(Kind.ACCOUNT, people.network(), organisation.hash()), AccountState.class)
                .total();
    }

    private Posed answer(ProcessId problem) throws InterruptedException {
        long end = System.nanoTime() + 3 * PATIENCE_MILLIS * 1_000_000;
        while (System.nanoTime() < end) {
            var state = people.state(problem, Posed.class);
            if (state.stage() != ProblemState.Stage.OPEN) {
                return state;
            }
            committee.handIn();
            OWNERS.forEach(owner -> act(problem, state, owner));
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException(problem + " was not solved in " + 3 * PATIENCE_MILLIS / 1_000 + " s");
    }

    private void act(ProcessId problem, Posed state, String owner) {
        @Nullable Team team = state.teams().get(people.who(owner));
        @Nullable Work work = team == null ? null : state.works().get(team.piece());
        if (team == null || work == null) {
            return;
        }
        Work.Seat seat = work.seat(people.who(owner)).orElseThrow();
        int from = (int) (team.piece() - 1) * PART;
        // One image too many is enough for other sums.
        int more = owner.equals(LIAR) && team.piece() == 2 ? 1 : 0;
        Numbers answer = digits.of(from, from + PART + more);
        Hash salt = Hash.digest("salt of " + owner + " " + team.piece());
        if (!work.opening() && seat.seal().isEmpty()) {
            Hash seal = Work.seal(problem, team.piece(), people.who(owner), answer, salt);
            people.act(owner, problem, new ProblemCommand.Seal(seal));
        } else if (work.opening() && seat.answer().isEmpty()) {
            people.act(owner, problem, new ProblemCommand.Reveal(answer, salt));
        }
    }
}
