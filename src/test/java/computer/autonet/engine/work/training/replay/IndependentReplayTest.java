package computer.autonet.engine.work.training.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.node.RepeatCommand;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.replay.RevealedWork.Committee;
import computer.autonet.engine.work.training.replay.RevealedWork.Verdict;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.stream.Materializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** Somebody without a seat repeats trainings of tasks that are over. */
@Timeout(180)
class IndependentReplayTest {
    private static ProcessId task(Town town) {
        return town.network.processes().stream()
                .filter(id -> id.kind() == Kind.TASK)
                .findFirst()
                .orElseThrow();
    }

    private static RevealedWork work(Town town, int person) {
        return Town.get(TaskHistory.read(town.client, task(town)))
                .workOf(Town.key(person).identity());
    }

    private static IndependentReplay.Result repeat(Town town, Trainer trainer, RevealedWork work, Examples data) {
        return town.network.result(
                new IndependentReplay(town.client, trainer, town.executor).of(work, data, Trainer.Watcher.NONE));
    }

    private static IndependentReplay.Result repeat(Town town, int person) {
        return repeat(town, town.trainer, work(town, person), Town.stripes(person, 400));
    }

    @Test
    void work24HonestWorkRepeatsAndForgedWorkDoesNotAndNothingIsRecorded() {
        try (var town = new Town(1, 4, 3)) {
            var engine = town.engine();
            town.staff(engine, 2, 3);
            town.solver(engine, 8, Behaviour.FORGE);
            town.solver(engine, 9, Behaviour.IDLE);
            town.finishes();
            int entries = town.network.log(task(town)).size();

            assertThat(repeat(town, 3).repeats()).isTrue();
            assertThat(repeat(town, 3).agreesWith(work(town, 3))).contains(true);
            assertThat(work(town, 3).committees()).containsExactly(new Committee(3, 3, 0, 0));

            RevealedWork forged = work(town, 8);
            IndependentReplay.Result result = repeat(town, 8);
            assertThat(result.repeats()).isFalse();
            assertThat(result.made().orElseThrow().update())
                    .isEqualTo(forged.update().plaintext());
            assertThat(result.made().orElseThrow().trace()).isNotEqualTo(forged.trace());
            assertThat(forged.committees()).containsExactly(new Committee(3, 0, 3, 0));
            assertThat(result.agreesWith(forged)).contains(true);

            assertThat(repeat(town, 9).repeats()).isFalse();
            assertThat(town.network.log(task(town))).hasSize(entries);
        }
    }

    /** The attempt is void, so its last state has no update any more. */
    @Test
    void work24WhoWasConvictedTwiceBySeatsThatTrainOtherwiseIsShownToBeRight() {
        try (var town = new Town(1, 1, 3)) {
            var right = town.engine();
            var wrong = town.engine(new Town.Folder(), new SoftmaxTrainer(0.001f));
            town.aggregator(right, 2);
            town.solver(right, 3, Behaviour.HONEST);
            for (int coordinator = 13; coordinator < 19; coordinator++) {
                town.coordinator(wrong, coordinator, Behaviour.HONEST);
            }
            town.await(state -> state.roster().size() == 8);
            town.proposer(right, 1, Behaviour.HONEST);
            town.run(state -> !state.summaries().isEmpty());
            ProcessId task = town.network.processes().stream()
                    .filter(id -> town.network.state(id) instanceof TaskState.Void)
                    .findFirst()
                    .orElseThrow();

            RevealedWork work = Town.get(TaskHistory.read(town.client, task))
                    .workOf(Town.key(3).identity());
            IndependentReplay.Result result = repeat(town, town.trainer, work, Town.stripes(3, 400));
            assertThat(work.committees()).containsExactly(new Committee(3, 0, 3, 0), new Committee(3, 0, 3, 0));
            assertThat(work.verdict()).contains(Verdict.FORGED);
            assertThat(result.repeats()).isTrue();
            assertThat(result.agreesWith(work)).contains(false);
        }
    }

    @Test
    void work24AllStepsAreRepeatedWhereCommitteesTookSamples() {
        try (var town = new Town(1, 1, 3, false, 1, 2)) {
            town.staff(town.engine(), 1, 3);
            town.finishes();
            var own = new SoftmaxTrainer(town.executor);
            RevealedWork work = work(town, 3);
            assertThat(repeat(town, own, work, Town.stripes(3, 400)).repeats()).isTrue();
            assertThat(own.steps).hasValue(work.terms().recipe().steps());
        }
    }

    @Test
    void work24OtherDataSilenceAnotherKindOfMachineAndALostBaseAreRefused() {
        try (var town = new Town(1, 2, 3)) {
            var engine = town.engine();
            town.staff(engine, 1, 3);
            town.solver(engine, 8, Behaviour.SILENT);
            town.finishes();
            RevealedWork work = work(town, 3);

            assertThatThrownBy(() -> repeat(town, town.trainer, work, Town.stripes(3, 399)))
                    .hasMessageContaining("DATA_NOT_PLEDGED");
            assertThatThrownBy(() -> work(town, 8)).hasMessageContaining("NOTHING_REVEALED");
            assertThatThrownBy(() -> repeat(town, unfit(town.trainer), work, Town.stripes(3, 400)))
                    .hasMessageContaining("NOT_REPRODUCIBLE");
            town.network.forget(work.terms().base().hash());
            assertThatThrownBy(() -> repeat(town, 3)).hasMessageContaining("BASE_GONE");
        }
    }

    /** One that does not repeat the known runs. */
    private static Trainer unfit(Trainer trainer) {
        var refusal = new TrainingException(TrainingException.Reason.NOT_REPRODUCIBLE, "other bits", "use another");
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (proxy, method, arguments) -> method.getName().equals("warmUp")
                        ? CompletableFuture.failedFuture(refusal)
                        : method.getName().equals("withBlobs") ? proxy : method.invoke(trainer, arguments));
    }

    @Test
    void work24NothingIsRepeatedWhereDataIsPrivate() {
        try (var town = new Town(1, 2, 3, true)) {
            town.staff(town.engine(), 2, 3);
            town.finishes();
            assertThatThrownBy(() -> work(town, 3)).hasMessageContaining("DATA_PRIVATE");
        }
    }

    @Test
    void cli06TheCommandEndsWith0IfTheWorkRepeats1IfNotAnd2IfItRefuses() throws Exception {
        var model = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10);
        var shares = Partition.of(DataSets.named("digits"), 1).shares(3, Split.parse("iid"));
        var system = TestSystems.classic("repeat");
        try (var town = new Town(1, 2, 3)) {
            var base = Parameters.of(town.trainer.initial(model, 0));
            ProcessId project = town.found(new TrainingPlan(model, 7, 12, 16, 500_000, 6), base, 1, 2, 3, false, 1, 0);
            var engine = town.engine();
            engine.proposer(
                    Town.key(1),
                    project,
                    Town.STAKE,
                    (round, attempt, seen) ->
                            shares.get(2).select(IntStream.range(0, 64).toArray()),
                    Duties.OWED);
            engine.aggregator(Town.key(2), project, Town.STAKE, Duties.OWED);
            engine.solver(Town.key(3), project, Town.STAKE, shares.get(0), Duties.OWED);
            engine.solver(Town.key(4), project, Town.STAKE, shares.get(1), Behaviour.FORGE);
            for (int seat = 13; seat < 16; seat++) {
                engine.coordinator(Town.key(seat), project, Town.STAKE, Duties.OWED);
            }
            town.run(unused -> !((ProjectState.Founded) town.network.state(project))
                    .summaries()
                    .isEmpty());
            var served = town.network.toThreaded(Materializer.createMaterializer(system));
            int port = Town.get(Http.get(system)
                            .newServerAt("127.0.0.1", 0)
                            .bind(GatewayServiceHandlerFactory.create(served, system)))
                    .localAddress()
                    .getPort();

            Ran honest = run(town, port, Town.key(3).identity().brief(), "0/3");
            assertThat(honest.exit()).as(honest.err()).isZero();
            assertThat(honest.err()).contains("step 12 of 12");
            assertThat(honest.out()).contains("\"repeats\":true", "\"verdict\":\"stands\"", "\"agrees\":true");

            Ran forged = run(town, port, Town.key(4).identity().toString(), "1/3");
            assertThat(forged.exit()).isOne();
            assertThat(forged.err()).contains("DOES_NOT_REPEAT");
            assertThat(forged.out())
                    .contains(
                            "\"updateRepeats\":true",
                            "\"traceRepeats\":false",
                            "\"verdict\":\"forged\"",
                            "\"forged\":3");

            Ran other = run(town, port, Town.key(3).identity().brief(), "1/3");
            assertThat(other.exit()).isEqualTo(2);
            assertThat(other.err()).contains("DATA_NOT_PLEDGED");
            assertThat(other.out()).isEmpty();
        } finally {
            system.terminate();
        }
    }

    private record Ran(int exit, String out, String err) {}

    private static Ran run(Town town, int port, String solver, String share) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = ClientCommands.shape(new CommandLine(new RepeatCommand(SoftmaxTrainer::new)))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(
                        task(town).brief(),
                        "--solver=" + solver,
                        "--data=digits",
                        "--share=" + share,
                        "--gateway=127.0.0.1:" + port,
                        "--json");
        return new Ran(exit, out.toString(), err.toString());
    }
}
