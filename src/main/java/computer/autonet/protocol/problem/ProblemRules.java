package computer.autonet.protocol.problem;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.draw.Roster;
import computer.autonet.protocol.draw.SeededDraw;
import computer.autonet.protocol.draw.Seeds;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.problem.ProblemState.Posed;
import computer.autonet.protocol.problem.ProblemState.Stage;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Decides for problems: who works on which piece, whose answers count, and what each team earns or loses. */
public final class ProblemRules implements Rules<ProblemState, ProblemCommand, ProblemEvent> {
    public static final Kind KIND = Kind.of(15, "problem");

    static final int MAX_TEAMS = 1_000;

    /** PROBLEM-05: how often teams may come to no answer on one piece. */
    static final int MAX_FAILURES = 3;

    /** How long a problem waits before it asks again for a beacon. */
    private static final long AGAIN_MILLIS = 60_000;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public ProblemState initial(ProcessId id, Genesis genesis) {
        return new ProblemState.Unposed();
    }

    @Override
    public boolean exists(ProblemState state) {
        return state instanceof Posed;
    }

    /** PROBLEM-01: why nobody can pose this. */
    static Optional<Refusal> unfit(ProblemCommand.Pose posing, Context context) {
        Optional<Refusal> unfit = posing.plan().unfit();
        if (unfit.isPresent()) {
            return unfit;
        }
        Amount cost = posing.plan().cost();
        long latest = context.timestampMillis() + posing.plan().terms().withinMillis();
        return posing.backing()
                        .filter(fund ->
                                fund.asset().isAtn() && fund.amount().covers(cost) && fund.untilMillis() >= latest)
                        .isPresent()
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.STAKE_TOO_LOW,
                        "its pieces cost " + cost + " ATN together, until " + latest,
                        "fund it with that or more, for as long as it may take"));
    }

    @Override
    public Decision<ProblemEvent> decide(ProblemState state, ProblemCommand command, Context context) {
        if (state instanceof Posed posed) {
            return command.accept(new Answer(posed, context));
        }
        if (!(command instanceof ProblemCommand.Pose pose)) {
            return Decision.refuse(Code.WRONG_PHASE, "the problem is not posed", "pose it first");
        }
        if (!context.sentBy(context.accountOf(pose.owner().address()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not the account of " + pose.owner().brief(),
                    "pose it from its owner's own account");
        }
        Optional<Refusal> unfit = unfit(pose, context);
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        long latest = context.timestampMillis() + pose.plan().terms().withinMillis();
        return Acts.<ProblemEvent>in(context)
                .event(new ProblemEvent.Begun(
                        pose.owner(), pose.plan(), pose.backing().orElseThrow().lock(), latest))
                .accept();
    }

    @Override
    public ProblemState evolve(ProblemState state, ProblemEvent event) {
        return event instanceof ProblemEvent.Begun begun ? begun.begun() : event.evolve((Posed) state);
    }

    @Override
    public OptionalLong deadlineMillis(ProblemState state) {
        if (!(state instanceof Posed posed) || posed.stage() != Stage.OPEN) {
            return OptionalLong.empty();
        }
        long first =
                posed.works().values().stream().mapToLong(Work::dueMillis).min().orElse(posed.latestMillis());
        return OptionalLong.of(posed.askedMillis() == 0 ? first : Math.min(first, posed.askedMillis() + AGAIN_MILLIS));
    }

    @Override
    public ProblemState extended(ProblemState state, long byMillis) {
        return state instanceof Posed posed ? posed.later(byMillis) : state;
    }

    @Override
    public Decision.Accepted<ProblemEvent> onDeadline(ProblemState state, Context context) {
        var course = new Course((Posed) state, context);
        course.timePassed();
        return course.accepted();
    }

    /** What follows in one entry: each step sees the state after those before it. */
    private static final class Course {
        private final Context context;
        private final Acts<ProblemEvent> acts;
        private Posed state;

        Course(Posed state, Context context) {
            this.state = state;
            this.context = context;
            this.acts = Acts.in(context);
        }

        void record(ProblemEvent event) {
            acts.event(event);
            state = event.evolve(state);
        }

        Decision.Accepted<ProblemEvent> accepted() {
            ask();
            return (Decision.Accepted<ProblemEvent>) acts.accept();
        }

        private ProblemTerms terms() {
            return state.plan().terms();
        }

        private long in(long millis) {
            return context.timestampMillis() + millis;
        }

        void timePassed() {
            long now = context.timestampMillis();
            for (long piece : List.copyOf(state.works().keySet())) {
                Work work = Tables.at(state.works(), piece);
                if (work.dueMillis() <= now) {
                    if (work.opening()) {
                        settle(piece);
                    } else {
                        open(piece);
                    }
                }
            }
            if (state.askedMillis() != 0 && state.askedMillis() + AGAIN_MILLIS <= now) {
                record(new ProblemEvent.Asked(0));
            }
            proceed();
        }

        // Who works on what (PROBLEM-03)

        /** Who can take a piece that needs a skill. */
        private Map<Identity, Team> free(String skill) {
            long last = in(terms().workMillis() + terms().revealMillis());
            var free = new TreeMap<Identity, Team>();
            state.teams().forEach((agent, team) -> {
                if (team.piece() == 0
                        && !team.leaving()
                        && team.untilMillis() >= last
                        && team.part(skill).covers(terms().stake())) {
                    free.put(agent, team);
                }
            });
            return free;
        }

        /**
         * DRAW-07: all who had entered when the beacon was asked for, also those who have left since or have a piece. Whoever came
         * later may have known the beacon.
         */
        private Roster candidates(String skill, long askedMillis) {
            var places = new TreeMap<Identity, Roster.Place>();
            state.teams().forEach((agent, team) -> {
                if (team.sinceMillis() <= askedMillis && team.part(skill).covers(terms().stake())) {
                    places.put(agent, new Roster.Place(team.root(), team.score(skill)));
                }
            });
            return new Roster(places);
        }

        private boolean isEnough(Map<Identity, Team> free) {
            Set<Hash> owners = new HashSet<>();
            free.values().forEach(team -> owners.add(team.root()));
            return owners.size() >= terms().teams();
        }

        /** PROBLEM-05: whether teams have failed too often at one piece. */
        private boolean isLost() {
            return state.failures().values().stream().anyMatch(count -> count >= MAX_FAILURES);
        }

        /** PROBLEM-07: whether a piece that begins now can be of use, and done in time. */
        private boolean canBegin() {
            return state.stage() == Stage.OPEN
                    && !isLost()
                    && in(terms().workMillis() + terms().revealMillis()) <= state.latestMillis();
        }

        /** Asks for a beacon if pieces wait, and there are teams and time for one. */
        private void ask() {
            if (state.askedMillis() == 0
                    && canBegin()
                    && state.waiting().stream()
                            .map(piece -> state.plan().piece(piece).skill())
                            .distinct()
                            .anyMatch(skill -> isEnough(free(skill)))) {
                record(new ProblemEvent.Asked(context.timestampMillis()));
                acts.send(
                        ProcessId.committee(context.genesis().networkId()),
                        new CommitteeCommand.Await(new ProblemCommand.Draw(context.timestampMillis())));
            }
        }

        void draw(Hash beacon, long askedMillis) {
            record(new ProblemEvent.Asked(0));
            for (long piece : canBegin() ? state.waiting() : List.<Long>of()) {
                String skill = state.plan().piece(piece).skill();
                int attempt = state.failures().getOrDefault(piece, 0);
                List<Identity> drawn = new SeededDraw()
                        .draw(
                                Seeds.teams(beacon, context.self().hash(), piece, attempt),
                                candidates(skill, askedMillis),
                                free(skill).keySet()::contains,
                                terms().teams());
                if (drawn.size() == terms().teams()) {
                    record(new ProblemEvent.Seated(piece, drawn, in(terms().workMillis())));
                }
            }
            proceed();
        }

        // What comes of it (PROBLEM-04, PROBLEM-05)

        void open(long piece) {
            record(new ProblemEvent.OpeningBegun(piece, in(terms().revealMillis())));
            if (Tables.at(state.works(), piece).allOpened()) {
                settle(piece);
            }
        }

        void settle(long piece) {
            Work work = Tables.at(state.works(), piece);
            Piece about = state.plan().piece(piece);
            Verdict verdict = state.plan().isContest(piece)
                    ? Verdict.byGoal(work, about, state.plan().goal().orElseThrow())
                    : Verdict.byAgreement(work, about);
            if (!verdict.right().isEmpty()) {
                acts.send(
                        context.accountOf(state.owner().address()),
                        new AccountCommand.Pay(
                                state.lock(),
                                verdict.right().stream()
                                        .map(agent -> new Payment(
                                                Tables.at(state.teams(), agent).owner(), verdict.reward()))
                                        .toList()));
            }
            // Nobody earns by the loss of another, so nobody tries to make others lose.
            for (Identity agent : verdict.wrong()) {
                Team team = Tables.at(state.teams(), agent);
                acts.send(
                        context.accountOf(team.owner()),
                        new AccountCommand.Pay(
                                team.lock(),
                                List.of(new Payment(context.genesis().treasury().address(), terms().stake()))));
            }
            record(new ProblemEvent.Settled(piece, verdict.answer(), verdict.right(), verdict.wrong()));
            proceed();
        }

        /** PROBLEM-07: nobody's work is thrown away, so it never ends while teams have a piece. */
        void proceed() {
            if (state.stage() != Stage.OPEN) {
                return;
            }
            if (state.answers().size() == state.plan().pieces().size()) {
                end(Stage.SOLVED);
            } else if (state.works().isEmpty() && (isLost() || state.latestMillis() <= context.timestampMillis())) {
                end(Stage.UNSOLVED);
            } else if (state.askedMillis() == 0) {
                dismiss();
            }
        }

        /**
         * PROBLEM-02: who wants to go, or cannot pay for another mistake, has back what is left. Nobody goes while a beacon is awaited:
         * whoever knows it could choose among draws otherwise.
         */
        private void dismiss() {
            for (Map.Entry<Identity, Team> entry : state.teams().entrySet()) {
                Team team = entry.getValue();
                if (team.piece() == 0 && (team.leaving() || !team.canRisk(terms().stake()))) {
                    release(entry.getKey(), team);
                }
            }
        }

        private void release(Identity agent, Team team) {
            record(new ProblemEvent.Left(agent));
            acts.send(context.accountOf(team.owner()), new AccountCommand.Release(team.lock(), 0));
        }

        /** PROBLEM-07. */
        private void end(Stage stage) {
            state.teams().forEach(this::release);
            record(new ProblemEvent.Ended(stage));
            acts.send(context.accountOf(state.owner().address()), new AccountCommand.Release(state.lock(), 0));
        }
    }

    private record Answer(Posed state, Context context) implements ProblemCommand.Visitor<Decision<ProblemEvent>> {
        private static Decision<ProblemEvent> wrongPhase(String now, String remedy) {
            return Decision.refuse(Code.WRONG_PHASE, now, remedy);
        }

        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Pose command) {
            return Decision.refuse(Code.ALREADY_DONE, "the problem was posed before", "pose another one");
        }

        /** PROBLEM-02. */
        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Enter command) {
            Optional<Backing> backing = command.backing();
            if (backing.isEmpty()
                    || !context.sentBy(context.accountOf(backing.get().owner()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.origin() + " has locked nothing for this",
                        "enter with a lock from your own account");
            }
            if (state.stage() != Stage.OPEN) {
                return wrongPhase("the problem is over", "enter another one");
            }
            Backing lock = backing.get();
            Amount least = state.plan().terms().stake();
            if (!lock.purpose().equals(ProblemCommand.Enter.PURPOSE)
                    || !lock.asset().isAtn()
                    || !lock.amount().covers(least)
                    || lock.untilMillis() < state.latestMillis()) {
                return Decision.refuse(
                        Code.STAKE_TOO_LOW,
                        lock.asset().describe(lock.amount()) + " as '" + lock.purpose() + "' until "
                                + lock.untilMillis(),
                        "lock at least " + least + " ATN as " + ProblemCommand.Enter.PURPOSE + " until "
                                + state.latestMillis() + " or later");
            }
            Hash owner = state.owner().address();
            if (lock.root().equals(owner) || lock.owner().equals(owner)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "the problem is your own", "let others solve it, and check one another");
            }
            Optional<Refusal> claims = state.plan().unfit(command.skills(), lock.amount());
            if (claims.isPresent()) {
                return new Decision.Refused<>(claims.get());
            }
            if (state.teams().containsKey(command.agent())) {
                return Decision.refuse(
                        Code.ALREADY_JOINED, command.agent().brief() + " acts for a team here", "name another key");
            }
            if (state.teams().size() >= MAX_TEAMS) {
                return Decision.refuse(Code.FULL, MAX_TEAMS + " teams have entered", "enter another problem");
            }
            var course = new Course(state, context);
            course.record(new ProblemEvent.Entered(
                    command.agent(),
                    new Team(
                            lock.owner(),
                            lock.root(),
                            lock.lock(),
                            lock.amount(),
                            0,
                            0,
                            0,
                            context.timestampMillis(),
                            lock.untilMillis(),
                            false,
                            command.skills())));
            return course.accepted();
        }

        private Decision<ProblemEvent> noTeam() {
            return Decision.refuse(
                    Code.NOT_A_MEMBER,
                    context.signer().brief() + " acts for no team here",
                    "enter first, or sign with the key that was named then");
        }

        /** PROBLEM-02. */
        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Leave command) {
            @Nullable Team team = state.teams().get(context.signer());
            if (team == null) {
                return noTeam();
            }
            if (team.leaving()) {
                return Decision.refuse(
                        Code.ALREADY_DONE,
                        "you leave when your piece is done, or others are drawn",
                        "nothing is left to do");
            }
            var course = new Course(state, context);
            course.record(new ProblemEvent.Leaving(context.signer()));
            course.proceed();
            return course.accepted();
        }

        /** PROBLEM-03. */
        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Draw command) {
            if (state.askedMillis() == 0
                    || command.askedMillis() != state.askedMillis()
                    || command.beacon().isEmpty()
                    || !context.sentByKind(Kind.COMMITTEE)) {
                return wrongPhase("no beacon is awaited", "nothing is left to do");
            }
            var course = new Course(state, context);
            course.draw(command.beacon().get().value(), command.askedMillis());
            return course.accepted();
        }

        /** PROBLEM-04. */
        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Seal command) {
            @Nullable Team team = state.teams().get(context.signer());
            if (team == null) {
                return noTeam();
            }
            @Nullable Work work = state.works().get(team.piece());
            if (work == null || work.opening()) {
                return wrongPhase(
                        work == null ? "you have no piece" : "teams open their answers",
                        work == null ? "wait until you are drawn for one" : "open what you have sealed");
            }
            if (work.seat(context.signer()).flatMap(Work.Seat::seal).isPresent()) {
                return Decision.refuse(Code.ALREADY_DONE, "your answer is sealed", "open it when the others have");
            }
            var course = new Course(state, context);
            course.record(new ProblemEvent.Sealed(team.piece(), context.signer(), command.commitment()));
            if (Tables.at(course.state.works(), team.piece()).allSealed()) {
                course.open(team.piece());
            }
            return course.accepted();
        }

        /** PROBLEM-04. */
        @Override
        public Decision<ProblemEvent> on(ProblemCommand.Reveal command) {
            @Nullable Team team = state.teams().get(context.signer());
            if (team == null) {
                return noTeam();
            }
            @Nullable Work work = state.works().get(team.piece());
            if (work == null || !work.opening()) {
                return wrongPhase(
                        work == null ? "you have no piece" : "others have not sealed their answers yet",
                        "open it when all have");
            }
            Work.Seat seat = work.seat(context.signer()).orElseThrow();
            if (seat.answer().isPresent()) {
                return Decision.refuse(Code.ALREADY_DONE, "your answer is open", "nothing is left to do");
            }
            int size = state.plan().piece(team.piece()).size();
            if (command.answer().values().size() != size || !command.answer().isBounded()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the answer has " + command.answer().values().size() + " numbers",
                        "give " + size + ", each between -2^53 and 2^53");
            }
            Hash seal = Work.seal(context.self(), team.piece(), context.signer(), command.answer(), command.salt());
            if (seat.seal().filter(seal::equals).isEmpty()) {
                return Decision.refuse(
                        Code.COMMITMENT_MISMATCH,
                        "that is not what you have sealed",
                        "open the answer that you sealed, with its salt");
            }
            var course = new Course(state, context);
            course.record(new ProblemEvent.Revealed(team.piece(), context.signer(), command.answer()));
            if (Tables.at(course.state.works(), team.piece()).allOpened()) {
                course.settle(team.piece());
            }
            return course.accepted();
        }
    }
}
