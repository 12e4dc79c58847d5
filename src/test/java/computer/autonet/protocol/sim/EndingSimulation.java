package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.ScalingTerms;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plays an honest project once for each of its phases, ends it early in that phase, and checks the pay, the refund and the locks. */
final class EndingSimulation {
    /**
     * A network whose project waits for its workers. Its guardian is that of a {@link ReportedWorkshop}.
     *
     * @param owner signs a command and delivers it at once
     * @param play runs the project until it is settled and its members have left
     */
    record Scene(World world, ProcessId project, BiConsumer<ProcessId, Command> owner, Runnable play) {}

    /** Bounties have scripted members, and the other modes the real engines. */
    enum Mode {
        OWNER_DATA,
        SAMPLED,
        SOLVER_DATA,
        PRIVATE_DATA,
        CHALLENGE_WINDOW,
        CHECKERS,
        HEAD_START,
        BOUNTY,
        CHALLENGED_BOUNTY;

        /** The last round in which it is ended. Checks overlap the next round. */
        int round() {
            return this == CHECKERS || this == HEAD_START ? 2 : 1;
        }

        /** The phases that a sweep must at least reach. */
        List<String> phases() {
            List<String> phases = new ArrayList<>(List.of(
                    "Gathering",
                    "Funding",
                    "Seeding for a beacon",
                    "Drawing",
                    "Running Committing",
                    "Running AwaitingSolutions",
                    "Running Sealing",
                    "Running Opening",
                    "Averaging",
                    "Averaging Opening"));
            if (Set.of(SOLVER_DATA, PRIVATE_DATA, BOUNTY, CHALLENGED_BOUNTY).contains(this)) {
                phases.add("Proposing");
            }
            if (round() > 1) {
                phases.add("Funding with a pending round");
            }
            return phases;
        }

        Scene scene(long seed) {
            if (this == BOUNTY || this == CHALLENGED_BOUNTY) {
                var bounty = new SimulatedBounty(
                        seed,
                        court -> SimulatedBounty.terms(
                                2,
                                Optional.of(new ChallengeTerms(court, 60_000, false))
                                        .filter(window -> this != BOUNTY),
                                SimulatedBounty.OFFER),
                        people -> World.withRealLockTimes(
                                seed,
                                Stream.concat(
                                                Stream.of(OwnerDataWorkshop.identity(ReportedWorkshop.GUARDIAN)),
                                                people.stream())
                                        .toList(),
                                Workshop.BEGINNING,
                                ReportedWorkshop.withShortReports(SimulatedBounty.LAW)));
                return new Scene(
                        bounty.world,
                        bounty.id,
                        bounty.owner::act,
                        () -> bounty.start().finish());
            }
            var workshop = new ReportedWorkshop(seed, World.Faults.NONE);
            workshop.rounds = round() + 1;
            workshop.samples = this == SAMPLED ? 2 : 0;
            workshop.solverData = this == SOLVER_DATA || this == PRIVATE_DATA;
            workshop.privateData = this == PRIVATE_DATA;
            if (round() > 1) {
                workshop.scaling =
                        Optional.of(new ScalingTerms(0, 0, false, true, Optional.empty(), Optional.empty(), 0, false)
                                .withHeadStart(this == HEAD_START)
                                .withJoiningTime(100_000_000));
            }
            if (this == CHALLENGE_WINDOW) {
                ProcessId court = workshop.world.owned(Kind.COURT, workshop.world.genesis.networkId());
                workshop.acceptedCourts.add(court);
                workshop.safeguards = new Safeguards(
                        true, Aggregation.FEDAVG, Optional.of(new ChallengeTerms(court, 20_000, false)), List.of());
            }
            workshop.workers = List.of();
            // The budget reaches the escrow.
            workshop.start()
                    .until(() -> !workshop.world
                            .host(workshop.world.owned(
                                    Kind.ACCOUNT, workshop.project().hash()))
                            .journal
                            .isEmpty());
            return new Scene(
                    workshop.world,
                    workshop.project(),
                    (target, command) -> sign(workshop.world, OwnerDataWorkshop.OWNER, target, command),
                    () -> {
                        OwnerDataWorkshop.WORKERS.forEach(workshop::employ);
                        settle(workshop);
                    });
        }
    }

    private final Scene scene;
    private final World world;
    private final Set<String> phases = new LinkedHashSet<>();

    /** The state in which the project first knew of its end. */
    private ProjectState.@Nullable Founded ending;

    private EndingSimulation(Mode mode, long seed) {
        scene = mode.scene(seed);
        world = scene.world();
    }

    /** {@code prepare} sets a scene up, and returns what ends its project. */
    static void inEveryPhase(Mode mode, long seed, Function<Scene, Consumer<ProcessId>> prepare) {
        var whole = new EndingSimulation(mode, seed);
        whole.play(mode, phase -> false, prepare);
        for (String phase : whole.phases) {
            var ended = new EndingSimulation(mode, seed);
            try {
                ended.play(mode, phase::equals, prepare);
                ended.check(whole);
            } catch (AssertionError e) {
                throw new AssertionError(mode + ", seed " + seed + ", " + phase, e);
            }
        }
        assertThat(whole.phases).containsAll(mode.phases());
    }

    /** Acts in all phases of one project, which must still run and pay all its rounds. Returns its scene. */
    static Scene undisturbedBy(Mode mode, long seed, Function<Scene, Consumer<ProcessId>> prepare) {
        var whole = new EndingSimulation(mode, seed);
        whole.play(mode, phase -> false, prepare);
        var disturbed = new EndingSimulation(mode, seed);
        disturbed.play(mode, phase -> true, prepare);
        assertThat(disturbed.phases).containsAll(mode.phases());
        disturbed.checkPay(whole, whole.state().terms().rounds());
        return disturbed.scene;
    }

    private void play(Mode mode, Predicate<String> chosen, Function<Scene, Consumer<ProcessId>> prepare) {
        Consumer<ProcessId> end = prepare.apply(scene);
        world.observer = process -> {
            if (ending != null) {
                return;
            }
            if (state().isClosing() || state().stage() instanceof Stage.Complete) {
                ending = state();
            } else if (state().round() <= mode.round() && phases.add(phase()) && chosen.test(phase())) {
                world.after(0, () -> end.accept(id()));
            }
        };
        scene.play().run();
    }

    private String phase() {
        Stage stage = state().stage();
        String detail = stage.seeded().isPresent() ? " for a beacon" : "";
        if (stage instanceof Stage.Running running) {
            detail += world.read(running.task(), Object.class)
                    .map(task -> " " + task.getClass().getSimpleName())
                    .orElse("");
        } else if (stage instanceof Stage.Averaging) {
            detail = world.read(world.owned(Kind.AGGREGATOR, id().hash()), AggregatorState.class)
                            .flatMap(AggregatorState::job)
                            .filter(AggregatorState.Job::opening)
                            .isPresent()
                    ? " Opening"
                    : "";
        }
        return stage.name() + detail + (state().nonFinal().pending().isEmpty() ? "" : " with a pending round");
    }

    private void check(EndingSimulation whole) {
        ProjectState.Founded told = Objects.requireNonNull(ending);
        int rounds = told.stage().hasAttempt() ? told.round() : told.models().size();
        assertThat(rounds).isLessThan(state().terms().rounds());
        checkPay(whole, rounds);
    }

    private void checkPay(EndingSimulation whole, int rounds) {
        assertThat(state().summaries()).hasSize(rounds).allMatch(round -> state().isFinal(round.round()));
        assertThat(events(ProjectEvent.Charged.class)).isEmpty();
        assertThat(state().summaries())
                .as("each round pays what it pays in a project that continues")
                .map(RoundSummary::earned)
                .isEqualTo(whole.state().summaries().stream()
                        .limit(rounds)
                        .map(RoundSummary::earned)
                        .toList());

        List<Earning> earnings = new ArrayList<>();
        events(ProjectEvent.AttemptEnded.class).forEach(ended -> earnings.addAll(ended.earnings()));
        events(ProjectEvent.RoundSettled.class).forEach(settled -> earnings.addAll(settled.earnings()));
        List<Payment> pay = Stream.concat(
                        earnings.stream()
                                .map(earning ->
                                        new Payment(earning.member().identity().address(), earning.amount())),
                        events(ProjectEvent.JurorsOwed.class).flatMap(owed -> owed.fees().stream()))
                .toList();
        Amount cost = sum(state().summaries().stream().map(RoundSummary::earned))
                .plus(sum(events(ProjectEvent.JurorsOwed.class)
                        .flatMap(owed -> owed.fees().stream())
                        .map(Payment::amount)));
        world.genesis
                .allocations()
                .forEach((who, start) -> assertThat(total(who).plus(who.equals(state().owner()) ? cost : Amount.ZERO))
                        .as("the money of %s", who.brief())
                        .isEqualTo(start.plus(sum(pay.stream()
                                .filter(payment -> payment.owner().equals(who.address()))
                                .map(Payment::amount)))));
        new MoneyInvariants(world).assertReleasedBy(id());
    }

    /** Signs as a person of a workshop, without a client's latency. */
    static void sign(World world, int person, ProcessId target, Command command) {
        long nonce = Kernel.lastNonce(world.host(target).state(), OwnerDataWorkshop.identity(person)) + 1;
        var message = MessageCodec.sign(
                Workshop.key(person), world.genesis.networkId(), target, command, nonce, world.nowMillis() + 60_000);
        world.offer(
                target, ((MessageCodec.Accepted) MessageCodec.parse(message.raw(), world.genesis.networkId())).input());
    }

    /** Runs to the end, lets everyone leave, and checks that the project holds nothing. */
    static void settle(OwnerDataWorkshop workshop) {
        workshop.until(() -> workshop.state().stage() instanceof Stage.Complete
                && workshop.state().nonFinal().pending().isEmpty());
        workshop.world.calm();
        for (int person = 0; person <= OwnerDataWorkshop.AGGREGATOR; person++) {
            for (var member : workshop.state().roster().keySet()) {
                if (member.identity().equals(OwnerDataWorkshop.identity(person))) {
                    workshop.await(workshop.client()
                            .submit(Workshop.key(person), workshop.project(), new ProjectCommand.Leave(member.role())));
                }
            }
        }
        workshop.finish();
        new MoneyInvariants(workshop.world).assertReleasedBy(workshop.project());
    }

    private static Amount sum(Stream<Amount> amounts) {
        return amounts.reduce(Amount.ZERO, Amount::plus);
    }

    private Amount total(Identity who) {
        return world.read(world.account(who), AccountState.class).orElseThrow().total();
    }

    private <E> Stream<E> events(Class<E> type) {
        return world.host(id()).journal.stream()
                .flatMap(entry -> entry.draft().events().stream())
                .filter(type::isInstance)
                .map(type::cast);
    }

    private ProcessId id() {
        return scene.project();
    }

    private ProjectState.Founded state() {
        return world.read(id(), ProjectState.Founded.class).orElseThrow();
    }
}
