package computer.autonet.service.train.run;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.TinyTask;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.Subscription;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.PenguinOrders;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.testkit.TinyGrpo;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds of llama-grpo under full replay, in which every participant has its own trainer and environment. */
@Tag("integration")
class EnvironmentReplayTest {
    @TempDir
    Path folder;

    private RoundSummary firstRound(TinyGrpo tiny, Function<Role, Trainer> trainers) throws Exception {
        TrainingJob job = PenguinOrders.flags("--rounds=1", "--steps=3", "--batch=4", "--samples=0")
                .job(tiny.initial(), tiny.data(), JobPlanner.Scaling.ON);
        var ended = new CompletableFuture<RoundSummary>();
        try (var network = new EmbeddedNetwork(
                        folder.resolve("run"), new TrainingOrder(job), trainers, WorkListener.NONE);
                Subscription watch = network.session()
                        .client()
                        .watch(
                                network.start(TrainingListener.NONE).get(0),
                                0,
                                entry -> entry.draft().events().forEach(event -> {
                                    if (event instanceof ProjectEvent.AttemptEnded attempt) {
                                        ended.complete(attempt.summary());
                                    }
                                }))) {
            return ended.get(5, TimeUnit.MINUTES);
        }
    }

    /** The owner has skipped the checks of {@code train}. */
    @Test
    void grpo02AScorerThatLoopsThrowsAndKeepsStateCostsNobodyStake() throws Exception {
        TinyGrpo tiny =
                TinyGrpo.of(TinyTask.writeModel(folder), TinyGrpo.LARGEST_DIGIT + """
                calls = 0
                function score(answer)
                  calls = calls + 1
                  while answer == '1' do end
                  assert(answer ~= '2' and answer ~= '3')
                  return answer == '4' and 7 or tonumber(answer) / 10 / calls * math.random()
                end""", TinyGrpo.settings(1, true), 48);

        RoundSummary round = firstRound(tiny, role -> DispatchingTrainer.withThreads(1));

        assertThat(round.voided()).isEmpty();
        assertThat(round.accepted()).hasSize(3);
        assertThat(round.wrong()).isEmpty();
        assertThat(round.silent()).isEmpty();
        assertThat(round.report().orElseThrow().metric()).isEqualTo("reward");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSolverThatAltersOneTokenOrPicksItsOwnSamplesIsConvicted(boolean picksSamples) throws Exception {
        TinyGrpo tiny = TinyGrpo.largestDigit(folder, false, 24);
        Trainer honest =
                DispatchingTrainer.withThreads(1).withBlobs(tiny.initial().frozenSource());
        var forger = (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "train" ->
                        honest.train(
                                picksSamples ? ((TrainingPlan) arguments[0]).withSeed(7) : (TrainingPlan) arguments[0],
                                (float[]) arguments[1],
                                picksSamples
                                        ? (EncodedExamples) arguments[2]
                                        : withOneOtherToken((EncodedExamples) arguments[2]));
                    case "withBlobs" -> self;
                    case "hashCode" -> 0;
                    default -> method.invoke(honest, arguments);
                });
        Queue<Trainer> forgers = new ArrayDeque<>(List.of(forger));

        RoundSummary round =
                firstRound(tiny, role -> role == Role.SOLVER && !forgers.isEmpty() ? forgers.remove() : honest);

        Identity first = Ed25519Key.ofSeed(Hash.digest("autonet/train/solver-1").toArray())
                .identity();
        assertThat(round.wrong()).map(MemberKey::identity).containsExactly(first);
        assertThat(round.accepted()).hasSize(2).doesNotContain(first);
    }

    /** The run's twelve draws cover the whole shard. */
    private static EncodedExamples withOneOtherToken(EncodedExamples shard) {
        int[] prompt = shard.tokens(0);
        prompt[0] = (prompt[0] + 1) % 10;
        var altered = EncodedExamples.builder(shard.schema()).addTask(prompt, shard.level(0), shard.truth(0));
        for (int i = 1; i < shard.count(); i++) {
            altered.add(shard, i);
        }
        return altered.build();
    }
}
