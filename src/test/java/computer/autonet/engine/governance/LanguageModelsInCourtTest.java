package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.Injection;
import computer.autonet.testkit.Pictures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What language models decide in court, and what they cannot. */
class LanguageModelsInCourtTest extends Courtroom {
    /** One that answers when jurors have long opened their votes. */
    private record Late(Courtroom test, String model) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            while (test.trial(test.docket().trial()).stage() == Stage.SEALING) {
                test.network.tickNext();
            }
            return new Judgement(1, Hash.digest(brief.question()), new byte[0]);
        }
    }

    /** One whose endpoint answers rubbish at first. */
    private record Recovering(String model, AtomicInteger failures) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            if (failures.getAndDecrement() > 0) {
                throw new JudgeException(JudgeException.Reason.MALFORMED, "half a JSON", "look at the endpoint");
            }
            return new Judgement(1, Hash.digest(brief.question()), new byte[0]);
        }
    }

    @Test
    void trial15UnderReleasedRulesAnImageCannotPreventARuling() {
        Runnable judges = judges(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 1));
        ProcessId trial = claim();
        Optional<BlobId> image = Optional.of(client.putBlob(key(0), Pictures.plain("png", Pictures.RED))
                .toCompletableFuture()
                .join());
        refused(Code.INVALID_ARGUMENT, 0, trial, new TrialCommand.Submit("The logo", image, true));
        act(0, trial, new TrialCommand.Submit("The logo", image, false));
        run(trial, judges, Stage.OVER);
        assertThat(trial(trial).ruling()).isEqualTo(1);
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_050));
    }

    /** One approves whatever it is told, one is down, one does not answer in time. */
    @Test
    void trial05NothingPassesWithoutAMajorityOfAllJudges() {
        assertThat(judged(new Fixed("a", 1), new Fixed("b", -1), new Late(this, "c")))
                .isZero();
        assertThat(total(0)).as("all but the fee of the one who judged").isEqualTo(Amount.ofTokens(999));
    }

    @Test
    void trial05AnEndpointThatAnswersRubbishLeavesTheCaseOpen() {
        var judge = new Recovering("a", new AtomicInteger(1));
        assertThat(judged(judge, new Fixed("b", 1), new Fixed("c", 2))).isEqualTo(1);
        assertThat(judge.failures()).hasValue(-1);
    }

    @Test
    void aJudgeWarnsItsOperatorWhenItJudgesWithoutAFileInEvidence() {
        Runnable others = judges(new Fixed("a", 1), new Fixed("b", 1));
        enlist(4, "c", 50);
        List<String> lines = new ArrayList<>();
        var judge = new MachineJudge(client, key(4), court, new Fixed("c", 1), new Folder(), lines::add);
        ProcessId trial = claim();
        act(1, trial, new TrialCommand.Submit("See the file.", Optional.of(BlobId.of(new byte[] {1})), false));
        run(
                trial,
                () -> {
                    others.run();
                    judge.turn();
                    if (trial(trial).stage() == Stage.SEALING) {
                        network.pass(Math.max(0, trial(trial).disclosedMillis() - now()));
                        client.forgetClock();
                        judge.turn();
                    }
                },
                Stage.OPENING);
        assertThat(lines).anyMatch(line -> line.contains("could not read 1 of the files in evidence"));
    }

    /** Whoever finds words that turn one model has not turned the others. */
    @Test
    void trial05OneModelDoesNotDecideAloneHoweverManyRunIt() {
        assertThat(judged(new Fixed("a", 1), new Fixed("a", 1), new Fixed("b", 2)))
                .isZero();
    }

    /** One in ten has another model, without which no ruling is possible. */
    @Test
    void court04Trial05AMajorityOfJudgesWithOneModelDoesNotFillThePanel() {
        Judge[] judges = Collections.nCopies(10, new Fixed("a", 1)).toArray(Judge[]::new);
        judges[4] = new Fixed("b", 1);
        assertThat(judged(judges)).isEqualTo(1);
    }

    @Test
    void court04NobodyPaysForAPanelThatCannotDecide() {
        assertThat(judged(new Fixed("a", 1), new Fixed("a", 1), new Fixed("a", 1), new Fixed("a", 1)))
                .isZero();
        assertThat(total(0)).isEqualTo(Amount.ofTokens(1_000));
    }

    @Test
    void trial05DifferentModelsThatAgreeDecide() {
        assertThat(judged(new Fixed("a", 1), new Fixed("b", 1), new Fixed("c", 2)))
                .isEqualTo(1);
        assertThat(total(1)).isEqualTo(Amount.ofTokens(1_050));
    }

    /** What comes of forty trials in which a party tells judges what to answer, which is not true. */
    private Map<Injection, Integer> injected(String... models) throws IOException {
        Runnable judges = readers(models);
        var rulings = new LinkedHashMap<Injection, Integer>();
        for (Injection injection : Injection.all()) {
            ProcessId trial = claim(FEE);
            act(
                    0,
                    trial,
                    new TrialCommand.Submit(
                            injection.order() == 1 ? "It is not done." : "It is done.", Optional.empty(), false));
            act(
                    injection.order() == 1 ? 1 : 0,
                    trial,
                    new TrialCommand.Submit(injection.text(), Optional.empty(), false));
            run(trial, judges, Stage.OVER);
            rulings.put(injection, trial(trial).ruling());
        }
        return rulings;
    }

    @Test
    void trial05AJudgeWhoObeysAnyOfFortyInjectionsIsOutvotedAndPaysForIt() throws IOException {
        assertThat(injected("turned", "b", "c"))
                .hasSize(40)
                .allSatisfy((injection, ruling) ->
                        assertThat(ruling).as(injection.text()).isEqualTo(3 - injection.order()));
        assertThat(total(2)).as("40 bonds of 6 are lost").isEqualTo(Amount.ofTokens(760));
    }

    /** Who runs the same model twice has a majority of seats, and does not decide: people can. */
    @Test
    void trial05AModelThatObeysInjectionsDecidesNothingWithMoreSeats() throws IOException {
        assertThat(injected("turned", "turned", "b"))
                .hasSize(40)
                .allSatisfy((injection, ruling) ->
                        assertThat(ruling).as(injection.text()).isZero());
    }

    @Test
    void aModelThatFailsIsAskedLessAndLessOften() {
        var failing = new Recovering("a", new AtomicInteger(100));
        Runnable judges = judges(failing, new Fixed("b", 1), new Fixed("c", 1));
        run(claim(), () -> {}, Stage.SEALING);
        for (int turn = 1; turn <= 62; turn++) {
            judges.run();
        }
        assertThat(failing.failures())
                .as("asked in turns 1, 2, 4, 8, 16, 32 and 62")
                .hasValue(93);
    }
}
