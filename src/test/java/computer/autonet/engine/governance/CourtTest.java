package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Recount;
import computer.autonet.audit.TrialRecount;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.Recounted;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials before people and before language models, through a client as everybody has one. */
class CourtTest extends Courtroom {
    @Test
    void court02Court04Trial05TheMajorityOfJurorsSaysWhoGetsTheSum() {
        found(0);
        for (int juror = 1; juror < 10; juror++) {
            enlist(juror, "");
        }
        ProcessId trial = claim();
        act(0, trial, new TrialCommand.Submit("Look at it", Optional.empty(), false));
        refused(Code.NOT_AUTHORISED, 5, trial, new TrialCommand.Submit("I know better", Optional.empty(), false));
        refused(Code.WRONG_PHASE, 5, trial, new TrialCommand.Seal(Hash.digest("early")));
        run(trial, people(trial, place -> place == 0 ? 2 : 1), Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(total(0)).as("50 for Bob, 2 for the jurors of the majority").isEqualTo(Amount.ofTokens(948));
        assertThat(total(1)).as("a party is no juror").isEqualTo(Amount.ofTokens(1_050));
        List<JurySeat> seats = trial(trial).panel().seats();
        assertThat(total(person(seats.get(0).juror()))).isEqualTo(Amount.ofTokens(994));
        for (JurySeat seat : seats.subList(1, 3)) {
            assertThat(total(person(seat.juror()))).isEqualTo(Amount.ofTokens(1_004));
        }
    }

    @Test
    void court06Trial06AnAppealBringsMoreJurorsWhoCanDecideOtherwise() {
        found(0);
        for (int juror = 2; juror < 18; juror++) {
            enlist(juror, "");
        }
        ProcessId trial = claim();
        run(trial, people(trial, place -> 2), Stage.RULED);
        assertThat(trial(trial).ruling()).isEqualTo(2);
        lock(1, CourtCommand.Claim.PURPOSE, FEE.share(7, 1), new CourtCommand.Contest(1));
        run(trial, people(trial, place -> 1), Stage.RULED);
        assertThat(trial(trial).panels().get(1).seats()).hasSize(7);
        run(trial, () -> {}, Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(total(1)).as("50 won, 7 paid").isEqualTo(Amount.ofTokens(1_043));
        JurySeat first = trial(trial).panels().get(0).seats().get(0);
        assertThat(total(person(first.juror()))).as("outvoted in the end").isLessThan(Amount.ofTokens(995));
    }

    /** With 25 jurors there are panels of 3, 7 and 15. */
    @Test
    void court06ThereIsNoFourthAppeal() {
        found(0);
        for (int juror = 2; juror < PEOPLE - 2; juror++) {
            enlist(juror, "");
        }
        ProcessId trial = claim();
        for (int round = 1; round <= CourtTerms.MAX_APPEALS; round++) {
            run(trial, people(trial, place -> 1), Stage.RULED);
            Amount fees = FEE.share(state().terms().seats(round), 1);
            lock(1, CourtCommand.Claim.PURPOSE, fees, new CourtCommand.Contest(1));
        }
        assertThat(docket().funds()).hasSize(4);
        Amount before = free(1);
        lock(1, CourtCommand.Claim.PURPOSE, FEE.share(63, 1), new CourtCommand.Contest(1));
        assertThat(docket().funds()).hasSize(4);
        assertThat(free(1)).as("what was locked for it is back").isEqualTo(before);
        run(trial, people(trial, place -> 2), Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
    }

    private Amount free(int person) {
        return client.account(key(person).identity().address())
                .toCompletableFuture()
                .join()
                .state()
                .balance();
    }

    @Test
    void court03Trial03WhoEnlistsOrResignsWhileJurorsAreDrawnChangesNothing() {
        found(0);
        for (int juror = 2; juror < 5; juror++) {
            enlist(juror, "");
        }
        ProcessId trial = claim();
        network.tickNext();
        while (trial(trial).stage() == Stage.HEARING) {
            network.tickNext();
        }
        enlist(7, "");
        act(2, court, new CourtCommand.Resign());
        assertThat(state().jurors()).containsKey(key(2).identity());
        run(trial, () -> {}, Stage.SEALING);
        assertThat(trial(trial).panel().seats().stream().map(JurySeat::juror))
                .containsExactlyInAnyOrder(key(2).identity(), key(3).identity(), key(4).identity());
        run(trial, people(trial, place -> -1), Stage.OVER);
        assertThat(trial(trial).ruling()).isZero();
        assertThat(total(0)).as("the sum and the fees are back").isEqualTo(Amount.ofTokens(1_000));
        assertThat(total(2)).as("silent jurors lose their bond, and no more").isEqualTo(Amount.ofTokens(994));
        assertThat(state().jurors()).doesNotContainKey(key(2).identity());
    }

    @Test
    void court01Trial01Trial02Trial04ACourtTakesNoUselessTerms() {
        var even = new CourtTerms(4, FEE, BOND, 1, 1, 1, 1, 0);
        refused(
                Code.INVALID_ARGUMENT,
                0,
                account(0),
                new AccountCommand.Create(new CourtCommand.Found(key(0).identity(), "even", even)));
        assertThat(new CourtTerms(3, BOND, FEE, 1, 1, 1, 1, 0).unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.remedy()).contains("risk at least"));
        assertThat(new CourtTerms(3, FEE, BOND, 1, 1, 1, 1, 4).unfit()).isPresent();
        var alone = new CourtTerms(3, FEE, BOND, 1, 1, 1, 1, 1);
        refused(
                Code.INVALID_ARGUMENT,
                0,
                account(0),
                new AccountCommand.Create(new CourtCommand.Found(key(0).identity(), "one model", alone)));
        assertThat(alone.unfit())
                .hasValueSatisfying(refusal -> assertThat(refusal.remedy()).contains("2 to 3 different ones agree"));
        assertThat(new CourtTerms(3, FEE, BOND, 1, 1, 1, 1, 2).seats(3)).isEqualTo(31);
    }

    private ProcessId organisation() {
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Jury(court, 10_000_000),
                0,
                0,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(100)),
                1_000_000,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        return act(
                        0,
                        account(0),
                        new AccountCommand.Create(
                                new DaoCommand.Found(
                                        key(0).identity(),
                                        "makers",
                                        "",
                                        charter,
                                        List.of(key(0).identity(), key(1).identity())),
                                Amount.ofTokens(100),
                                Asset.ATN))
                .get(0);
    }

    private ProcessId propose(ProcessId dao, int paid) {
        return propose(
                dao,
                new Measure.Pay(
                        Asset.ATN, List.of(new Payment(key(paid).identity().address(), Amount.ofTokens(10)))));
    }

    private ProcessId propose(ProcessId dao, Measure measure) {
        return act(0, dao, new DaoCommand.Propose("Logo", "", "", List.of(new Alternative("", List.of(measure)))))
                .get(0);
    }

    private void refer(int person, ProcessId proposal) {
        lock(person, CourtCommand.Claim.PURPOSE, FEE.share(3, 1), new CourtCommand.Refer(proposal));
    }

    /** Neither whoever comes for its sake with all the money in the world, nor whom it pays. */
    @Test
    void charter11Court04Court08Vote14JurorsDecideWhomTheirTimingCannotHaveChosen() {
        found(0);
        for (int juror = 2; juror < 10; juror++) {
            enlist(juror, "");
        }
        ProcessId other = claim();
        ProcessId dao = organisation();
        ProcessId proposal = propose(dao, 5);
        while (trial(other).stage() == Stage.HEARING) {
            network.tickNext();
        }
        lock(12, CourtCommand.Enlist.PURPOSE, Amount.ofTokens(900), new CourtCommand.Enlist(""));
        refer(1, proposal);
        assertThat(state().trials()).as("only its author refers it").hasSize(1);
        assertThat(client.account(key(1).identity().address())
                        .toCompletableFuture()
                        .join()
                        .state()
                        .locks())
                .as("a refusal costs nothing")
                .isEmpty();
        refer(0, proposal);
        refer(0, proposal);
        assertThat(state().trials()).as("it is tried once").hasSize(2);
        assertThat(network.state(proposal)).isInstanceOf(ProposalState.Judging.class);

        ProcessId trial = docket().trial();
        run(trial, people(trial, place -> place == 0 ? 2 : 1), Stage.OVER);
        assertThat(trial(trial).panels().get(0).seats().stream().map(seat -> person(seat.juror())))
                .hasSize(3)
                .doesNotContain(0, 5, 12);
        assertThat(network.state(proposal))
                .isInstanceOfSatisfying(
                        ProposalState.Closed.class,
                        closed -> assertThat(closed.ending()).isEqualTo(ProposalState.Ending.DONE));
        assertThat(client.account(dao.hash())
                        .toCompletableFuture()
                        .join()
                        .state()
                        .balance())
                .isEqualTo(Amount.ofTokens(90));
    }

    /** All of them agree, and the constitution lets only its governor change the law. */
    @Test
    void const07Vote14WhatAllJurorsAdoptStillNeedsTheConstitution() {
        found(0);
        for (int juror = 2; juror < 10; juror++) {
            enlist(juror, "");
        }
        ProcessId proposal =
                propose(organisation(), new Measure.ChangeLaw(Tables.with(Tables.empty(), "solver-pay", 500_000L)));
        refer(0, proposal);
        ProcessId trial = docket().trial();
        run(trial, people(trial, place -> 1), Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(network.state(proposal)).isInstanceOfSatisfying(ProposalState.Closed.class, closed -> {
            assertThat(closed.ending()).isEqualTo(ProposalState.Ending.FAILED);
            assertThat(closed.note()).contains("may not change the law");
        });
    }

    /** The first panel wants it, and the one after the appeal does not. */
    @Test
    void vote12AStrangerCountsTheVotesOfJurorsToo(@TempDir Path temp) throws Exception {
        found(0);
        for (int juror = 2; juror < 18; juror++) {
            enlist(juror, "");
        }
        ProcessId dao = organisation();
        ProcessId adopted = propose(dao, 19);
        refer(0, adopted);
        ProcessId first = docket().trial();
        run(first, people(first, place -> place == 0 ? 2 : 1), Stage.OVER);
        ProcessId rejected = propose(dao, 19);
        refer(0, rejected);
        ProcessId trial = docket().trial();
        run(trial, people(trial, place -> 1), Stage.RULED);
        lock(1, CourtCommand.Claim.PURPOSE, FEE.share(7, 1), new CourtCommand.Contest(2));
        run(trial, people(trial, place -> place < 3 ? 1 : 2), Stage.OVER);

        Path export = export(temp);
        assertThat(Recounted.of(List.of(export)).lines())
                .containsExactlyInAnyOrder(
                        adopted.hash().toHex() + " 1 0 0 0 yes",
                        rejected.hash().toHex() + " 1 0 0 0 no",
                        first.hash().toHex() + " 1",
                        trial.hash().toHex() + " 2");
        assertThat(Recount.of(new ExportFolder(export))).hasSize(2).allMatch(Recount.Result::agrees);
        assertThat(TrialRecount.of(new ExportFolder(export)))
                .allMatch(TrialRecount.Result::agrees)
                .extracting(TrialRecount.Result::counted)
                .containsExactlyInAnyOrder(1, 2);
    }

    /** Two seats of one model are a majority of three, and no ruling. */
    @Test
    void trial08AStrangerCountsTheVotesOfLanguageModelsToo(@TempDir Path temp) throws Exception {
        Runnable judges = judges(new Fixed("a", 1), new Fixed("a", 1), new Fixed("b", 2), new Fixed("c", 2));
        var rulings = new ArrayList<Integer>();
        for (int claims = 0; claims < 6; claims++) {
            ProcessId trial = claim(FEE);
            run(trial, judges, Stage.OVER);
            rulings.add(trial(trial).ruling());
        }
        assertThat(rulings).as("by the panel that was drawn").contains(0, 2);
        Path export = export(temp);
        assertThat(Recounted.of(List.of(export)).lines().map(line -> Integer.valueOf(line.split(" ", -1)[1])))
                .containsExactlyInAnyOrderElementsOf(rulings);
        assertThat(TrialRecount.of(new ExportFolder(export))).hasSize(6).allMatch(TrialRecount.Result::agrees);
    }

    @Test
    void vote14WhatJurorsDoNotAdoptIsRejected() {
        found(0);
        for (int juror = 2; juror < 10; juror++) {
            enlist(juror, "");
        }
        ProcessId proposal = propose(organisation(), 5);
        refer(0, proposal);
        ProcessId trial = docket().trial();
        run(trial, people(trial, place -> place), Stage.OVER);
        assertThat(trial(trial).ruling()).as("each says something else").isZero();
        assertThat(network.state(proposal))
                .isInstanceOfSatisfying(
                        ProposalState.Closed.class,
                        closed -> assertThat(closed.ending()).isEqualTo(ProposalState.Ending.REJECTED));
    }

    /** What members decide elsewhere, no model decides here. */
    @Test
    void court08LanguageModelsDoNotDecideAboutProposals() {
        found(2);
        ProcessId proposal = propose(organisation(), 5);
        refer(0, proposal);
        assertThat(state().trials()).isEmpty();
        assertThat(network.state(proposal)).isInstanceOf(ProposalState.Discussing.class);
    }
}
