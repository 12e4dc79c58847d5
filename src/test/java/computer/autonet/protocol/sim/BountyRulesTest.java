package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedBounty.BOUNTY;
import static computer.autonet.protocol.sim.SimulatedBounty.LAW;
import static computer.autonet.protocol.sim.SimulatedBounty.OFFER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.HolderOutcome;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.TrialCommand;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** The terms, votes and money of a bounty. {@link SimulatedBounty#finish} checks the ledger of each run. */
class BountyRulesTest {
    private static ProjectTerms terms(BountyTerms offer) {
        return SimulatedBounty.terms(4, Optional.empty(), offer);
    }

    private static String refusal(ProjectTerms terms) {
        return terms.unfit(LAW).orElseThrow().detail();
    }

    private static Code code(Optional<Outcome> outcome) {
        return ((Outcome.Refused) outcome.orElseThrow()).refusal().code();
    }

    private static ProjectTerms withCourt(ProcessId court) {
        return SimulatedBounty.terms(3, Optional.of(new ChallengeTerms(court, 120_000, false)), OFFER);
    }

    private static UnaryOperator<Vote> refit(UnaryOperator<BountyFit> change) {
        return vote -> {
            RoundReport report = vote.report().orElseThrow();
            BountyFit fit = change.apply(report.bounty().orElseThrow());
            return vote.with(fit.shares()).with(report.withBounty(fit));
        };
    }

    private static SortedMap<Identity, Long> plus(SortedMap<Identity, Long> numbers, long change) {
        return Tables.with(numbers, numbers.firstKey(), Tables.at(numbers, numbers.firstKey()) + change);
    }

    @Test
    void bounty01TermsNeedVersion5AndStayWithinTheirBounds() {
        assertThat(terms(OFFER).unfit(LAW)).isEmpty();
        assertThat(terms(OFFER)
                        .unfit(LAW.with(Parameter.RULES_VERSION, 4))
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=5");
        assertThat(refusal(SimulatedBounty.terms(17, Optional.empty(), OFFER))).contains("17 rounds");
        assertThat(refusal(terms(new BountyTerms(BOUNTY, 9, 0, "y", List.of(), Optional.empty()))))
                .contains("9 holders");
        assertThat(refusal(terms(new BountyTerms(BOUNTY, 1, -1, "y", List.of(), Optional.empty()))))
                .contains("joining time");
        assertThat(refusal(terms(new BountyTerms(BOUNTY, 1, 0, "y", List.of("x".repeat(81)), Optional.empty()))))
                .contains("columns");
        assertThat(refusal(ScriptedProject.terms(4, 2).with(terms(OFFER).safeguardsOrNone())))
                .contains("private data");
        assertThat(refusal(terms(OFFER)
                        .with(new Safeguards(
                                false, Aggregation.MEDIAN, Optional.empty(), List.of(), Optional.of(OFFER)))))
                .contains("robust aggregation");
        var smaller = new BountyTerms(Amount.ofTokens(999), 1, 0, "y", List.of(), Optional.empty());
        assertThat(refusal(terms(OFFER).with(terms(smaller).safeguardsOrNone())))
                .contains("a tenth");
    }

    @Test
    void bounty02TheFirstRoundWaitsForItsHoldersAndLaterOnesNeedOnlyOne() {
        var few = new SimulatedBounty(1, 2);
        few.solvers.keySet().retainAll(few.holders.subList(0, 1));
        few.start().pass(60_000);
        assertThat(few.state().stage()).isEqualTo(Stage.Gathering.MEMBERS);
        assertThat(new ProjectStaffing(few.state()).missing(LAW)).containsExactly("solvers (1 of 2)");
        assertThat(few.close().finish().gain(few.owner)).isZero();

        var sim = new SimulatedBounty(1, 2);
        sim.solvers.put(sim.owner, sim.table::memorize);
        sim.start().until(() -> sim.state().stage() instanceof Stage.Running);
        sim.holders.subList(1, 4).forEach(holder -> holder.act(sim.id, new ProjectCommand.Leave(Role.SOLVER)));
        assertThat(sim.finish().status().rounds())
                .extracting(round -> round.holders().size())
                .containsExactly(4, 1);
    }

    @Test
    void bounty03FalseLabelsBuyNoUpdateAndTheRoundStillCounts() {
        var sim = new SimulatedBounty(1, 1);
        sim.table.falsify(1);
        sim.start().finish();

        assertThat(sim.disclosed()).isZero();
        assertThat(sim.status().rounds().get(0).holders())
                .extracting(HolderPay::outcome)
                .containsOnly(HolderOutcome.WITHHELD);
        assertThat(sim.gain(sim.owner)).isCloseTo(-100, within(1e-6));
    }

    @Test
    void bounty03ASolverEitherRevealsOrWithholds() {
        var sim = new SimulatedBounty(1, 1).start();
        sim.until(() -> sim.task(TaskState.AwaitingTruth.class).isPresent());
        sim.silent.addAll(sim.holders);
        sim.until(() -> sim.task(TaskState.AwaitingSolutions.class).isPresent());
        ProcessId task = ((Stage.Running) sim.state().stage()).task();
        var withhold = new TaskCommand.WithholdSolution();
        sim.holders.get(0).act(task, withhold);
        sim.holders.get(1).act(task, SimulatedBounty.reveal());

        assertThat(code(sim.holders.get(0).act(task, SimulatedBounty.reveal()))).isEqualTo(Code.COMMITMENT_MISMATCH);
        assertThat(code(sim.holders.get(1).act(task, withhold))).isEqualTo(Code.ALREADY_DONE);
        assertThat(code(sim.owner.act(task, withhold))).isEqualTo(Code.NOT_AUTHORISED);
    }

    @Test
    void bounty03OtherProjectsAllowNoWithholding() {
        var project = new ScriptedProject(1, ScriptedProject.terms(1, 2), 2, 3).start();
        project.until(() -> project.state().stage() instanceof Stage.Running running
                && project.world
                        .read(running.task(), TaskState.AwaitingSolutions.class)
                        .isPresent());
        ProcessId task = ((Stage.Running) project.state().stage()).task();

        assertThat(code(project.solvers.get(0).party.act(task, new TaskCommand.WithholdSolution())))
                .isEqualTo(Code.INVALID_ARGUMENT);
    }

    @Test
    void bounty04AVoteThatDiffersByOneMillionthEarnsNothing() {
        for (UnaryOperator<Vote> lie : List.of(
                refit(fit -> new BountyFit(fit.removedMicros() + 1, fit.weights(), fit.shares(), fit.redundant())),
                refit(fit -> new BountyFit(fit.removedMicros(), plus(fit.weights(), 1), fit.shares(), fit.redundant())),
                refit(fit ->
                        new BountyFit(fit.removedMicros(), fit.weights(), plus(fit.shares(), -1), fit.redundant())))) {
            var sim = new SimulatedBounty(1, 1);
            sim.lies.put(sim.seats.get(0), lie);
            sim.start().until(() -> sim.state().stage() instanceof Stage.Complete);

            assertThat(sim.gain(sim.seats.get(0))).isZero();
            assertThat(sim.gain(sim.seats.get(1))).isCloseTo(100.0 * 25 / 30 / 3, within(1e-6));
        }
    }

    @Test
    void bounty04AVoteThatOverpaysOrHasNoFitIsRefused() {
        var sim = new SimulatedBounty(1, 1);
        sim.lies.put(
                sim.seats.get(0),
                refit(fit -> new BountyFit(Law.WHOLE + 1L, fit.weights(), fit.shares(), fit.redundant())));
        sim.lies.put(
                sim.seats.get(1),
                refit(fit ->
                        new BountyFit(fit.removedMicros(), fit.weights(), plus(fit.shares(), 10), fit.redundant())));
        sim.lies.put(
                sim.seats.get(2),
                vote -> new Vote(
                        List.of(),
                        List.of(),
                        vote.scores(),
                        List.of(),
                        vote.rejected(),
                        List.of(),
                        List.of(),
                        Tables.empty(),
                        vote.evidence(),
                        Optional.empty(),
                        Tables.empty()));
        sim.start().until(() -> !sim.state().summaries().isEmpty());

        assertThat(sim.state().summaries().get(0).silent())
                .containsExactlyInAnyOrderElementsOf(
                        sim.seats.stream().map(seat -> seat.identity).toList());
    }

    @Test
    void bounty05EachRoundPaysItsShareOfTheRemainderAndTheRestReturns() {
        var sim = new SimulatedBounty(1, 4).start().finish();

        double left = 1_000;
        for (BountyRound round : sim.status().rounds()) {
            assertThat(ScriptedProject.tokens(round.offered())).isCloseTo(left, within(0.01));
            left *= 1 - (double) round.removedMicros() / Law.WHOLE;
        }
        assertThat(left).isBetween(200.0, 450.0);
        assertThat(sim.gain(sim.holders)).isCloseTo(1_000 - left, within(0.01));
        assertThat(sim.gain(sim.owner)).isCloseTo(left - 1_100, within(0.01));
        assertThat(sim.gain(sim.holders.get(0))).isGreaterThan(sim.gain(sim.holders.get(3)));
    }

    @Test
    void bounty06AnAttemptWithoutTestRowsDisclosesNothingAndCostsNoFee() {
        var sim = new SimulatedBounty(1, 1).start();
        sim.revealsTestRows = false;
        sim.until(() -> !sim.state().summaries().isEmpty());
        assertThat(sim.disclosed()).isZero();
        assertThat(sim.gain(sim.holders)).as("the owner's charge").isCloseTo(1, within(1e-6));

        sim.revealsTestRows = true;
        assertThat(sim.finish().gain(sim.seats) + sim.gain(sim.aggregator)).isCloseTo(100, within(1e-6));
    }

    @Test
    void bounty07AnOwnerThatCancelsAfterSeeingTheUpdatesPaysForThem() {
        var sim = new SimulatedBounty(1, 4);
        assertThat(OpenProjects.isOpen(sim.state(), BOUNTY, LAW))
                .as("without its fees")
                .isFalse();
        sim.start().until(() -> sim.disclosed() > 0);
        sim.owner.act(sim.id, new ProjectCommand.Leave(Role.PROPOSER));
        sim.until(() -> sim.state().round() == 2);
        assertThat(sim.world
                        .read(sim.world.account(new Identity(sim.id.hash())), AccountState.class)
                        .orElseThrow()
                        .balance())
                .isEqualTo(Amount.ZERO);
        assertThat(OpenProjects.isOpen(sim.state(), Amount.ZERO, LAW)).isTrue();

        assertThat(sim.close().finish().gain(sim.holders)).isGreaterThan(500);
        assertThat(sim.gain(sim.owner)).isCloseTo(-25 - sim.gain(sim.holders), within(1e-6));
    }

    @Test
    void bounty08TheStateExplainsEachHolderAndOnlySilenceIsCharged() {
        var sim = new SimulatedBounty(1, 1);
        sim.withholdsUselessUpdates = false;
        sim.solvers.put(sim.holders.get(0), sim.table::memorize);
        sim.solvers.put(sim.holders.get(2), base -> new double[base.length]);
        sim.silent.add(sim.holders.get(3));
        sim.start().finish();

        assertThat(sim.status().rounds().get(0).holders())
                .extracting(HolderPay::outcome)
                .containsExactly(
                        HolderOutcome.WEIGHTED,
                        HolderOutcome.REDUNDANT,
                        HolderOutcome.INSIGNIFICANT,
                        HolderOutcome.MISSED);
        assertThat(sim.holders)
                .map(holder -> sim.status().roundsWorkedBy(holder.identity))
                .containsExactly(1, 1, 1, 0);
        assertThat(sim.gain(sim.holders.subList(1, 3))).isZero();
        assertThat(sim.gain(sim.holders.get(3))).isCloseTo(-0.5, within(1e-6));
    }

    @Test
    void bounty09ARepeatedSetDoesNotVoidARoundWhoseUpdatesAreRevealed() {
        var sim = new SimulatedBounty(1, 2).start();
        sim.repeatsTestRows = true;
        sim.withholdsUselessUpdates = false;
        sim.until(() -> sim.state().summaries().size() == 2);

        assertThat(sim.state().truths()).hasSize(1);
        assertThat(sim.state().models()).hasSize(2);
    }

    @Test
    void bounty10AWithdrawnRoundRestoresTheRemainder() {
        var sim = new SimulatedBounty(1, BountyRulesTest::withCourt);
        assertThat(code(Optional.of(sim.create(withCourt(new ProcessId(Kind.COURT, sim.id.hash()))))))
                .isEqualTo(Code.INVALID_ARGUMENT);
        sim.outsiders.forEach(juror -> juror.act(
                sim.world.account(juror.identity),
                CourtCommand.lock(
                        sim.court(),
                        CourtCommand.Enlist.PURPOSE,
                        Amount.ofTokens(50),
                        sim.world.nowMillis(),
                        new CourtCommand.Enlist(""))));
        sim.start().until(() -> sim.state().round() == 2);
        sim.aggregator.act(sim.id, new ProjectCommand.Attend(Role.AGGREGATOR, false));
        assertThat(sim.status().remainder()).isNotEqualTo(BOUNTY);

        convictFirstRound(sim);
        assertThat(sim.status().remainder()).isEqualTo(BOUNTY);
        sim.aggregator.act(sim.id, new ProjectCommand.Attend(Role.AGGREGATOR, true));

        BountyRound last = sim.finish().status().rounds().get(2);
        assertThat(last.offered()).isEqualTo(BOUNTY);
        assertThat(sim.gain(sim.holders)).isPositive().isCloseTo(ScriptedProject.tokens(last.awarded()), within(1e-6));
    }

    private static SimulatedBounty pausedByIdleSolvers() {
        var sim = new SimulatedBounty(1, 4);
        sim.solvers.clear();
        sim.outsiders.forEach(idle -> sim.solvers.put(idle, base -> new double[base.length]));
        sim.start().until(() -> sim.state().stage() instanceof Stage.Paused);
        return sim;
    }

    @Test
    void bounty11IdleSolversCostTheOwnerOneRoundsFee() {
        SimulatedBounty sim = pausedByIdleSolvers();
        assertThat(sim.state().truths()).hasSize(1);
        assertThat(sim.close().finish().gain(sim.owner)).isCloseTo(-25, within(1e-6));
    }

    @Test
    void bounty11AResumedBountyWaitsForNewHoldersAndPausesNoMoreOnceItHasPaid() {
        SimulatedBounty sim = pausedByIdleSolvers();
        sim.owner.act(sim.id, new ProjectCommand.Resume());
        assertThat(sim.state().stage().isJoiningTime()).isTrue();
        Party late = sim.holders.get(0);
        sim.solvers.put(late, base -> sim.state().round() == 2 ? sim.table.train(base, 0, 0) : new double[base.length]);
        sim.joinAsSolver(late);
        assertThat(sim.finish().status().rounds())
                .extracting(round -> round.awarded().isZero())
                .containsExactly(true, false, true, true);
    }

    private static void convictFirstRound(SimulatedBounty sim) {
        var challenge = new ProjectCommand.ChallengeWork(
                ContestedWork.average(sim.state().madeBase().orElseThrow()));
        sim.owner.act(
                sim.world.account(sim.owner.identity),
                CourtCommand.lock(
                        sim.court(),
                        CourtCommand.Claim.PURPOSE,
                        Amount.ofTokens(3),
                        sim.world.nowMillis(),
                        new CourtCommand.FileChallenge(sim.id, challenge)));
        sim.pass(1_000);
        ProcessId trial = sim.world
                .read(sim.court(), CourtState.Founded.class)
                .orElseThrow()
                .trials()
                .values()
                .iterator()
                .next()
                .trial();
        int ruling = ChallengeOutcome.FALSE.ruling();
        sim.until(() -> {
            for (Party juror : sim.outsiders) {
                juror.act(trial, new TrialCommand.Seal(Panel.seal(trial, 0, juror.identity, ruling, trial.hash())));
                juror.act(trial, new TrialCommand.Reveal(ruling, trial.hash(), Optional.empty()));
            }
            return sim.state().isWithdrawn(1);
        });
    }
}
