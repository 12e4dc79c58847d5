package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.BlobId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.HiddenTasks;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.TaskProposerDuty;
import computer.autonet.engine.work.training.TaskScreening;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.task.HiddenTaskReport;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.testkit.TinyGrpo;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A project with a real tiny language model, its environment and proposers of hidden tasks. Each seat has its own machine. */
final class ProposerWorkshop extends OwnerDataWorkshop {
    static final int FIRST_PROPOSER = 8;
    static final int TASKS = 8;

    /** The plans that any machine trained or replayed. */
    final List<TrainingPlan> trained = new ArrayList<>();

    private final TinyGrpo tiny;
    private final Trainer real;
    private Duration stepTime = Duration.ofSeconds(1);

    ProposerWorkshop(long seed, TinyGrpo tiny, int places, int present) {
        super(seed, World.Faults.NONE, 0, FIRST_PROPOSER + present);
        System.out.println("seed " + seed);
        this.tiny = tiny;
        this.real = DispatchingTrainer.withThreads(1).withBlobs(tiny.initial().frozenSource());
        model = tiny.initial().manifest();
        initialModel = Optional.of(tiny.initial().parameters());
        plan = chosen -> new TrainingPlan(chosen, 7, 2, 2, 1_000, 1);
        shards.clear();
        shards.addAll(tiny.data().shards());
        validation = tiny.data().validation().select(IntStream.range(0, 4).toArray());
        taskProposers = Optional.of(new TaskProposers(places, TASKS));
        proposers = IntStream.range(FIRST_PROPOSER, FIRST_PROPOSER + present)
                .boxed()
                .toList();
        workers = proposers;
        tiny.initial().blobs().forEach(blob -> blobs.put(BlobId.of(blob).hash(), blob));
        for (Machine machine : machines) {
            machine.otherTrainer = Optional.of(onVirtualTime(false));
            machine.crash(0);
        }
    }

    /** Computes while virtual time stands still. If it {@code stalls}, work on an environment never ends. */
    private Trainer onVirtualTime(boolean stalls) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (stalls && method.getName().equals("withEnvironment")) {
                return new CompletableFuture<>();
            }
            if (method.getName().equals("train")) {
                trained.add((TrainingPlan) arguments[0]);
            }
            Object result = switch (method.getName()) {
                case "withBlobs" -> proxy;
                case "exampleTime" -> CompletableFuture.completedFuture(Duration.ZERO);
                case "stepTime" -> CompletableFuture.completedFuture(stepTime);
                default -> method.invoke(real, arguments);
            };
            if (result instanceof CompletionStage<?> work) {
                CompletableFuture<?> done = work.toCompletableFuture();
                done.handle((value, failure) -> true).join();
                return done;
            }
            return result;
        };
        return (Trainer)
                Proxy.newProxyInstance(Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, handler);
    }

    void slowDown(Duration step) {
        stepTime = step;
    }

    /** The proposers join first, so that they take part in the first round. */
    ProposerWorkshop startProposers() {
        start();
        until(() -> state().roster().size() == proposers.size());
        return this;
    }

    ProposerWorkshop startOthers() {
        WORKERS.forEach(this::employ);
        workers = Stream.concat(WORKERS.stream(), proposers.stream()).toList();
        return this;
    }

    /** Runs to the end, where no attempt may have failed, and nothing may be left in the escrow or locked by those who left. */
    void complete() {
        finish();
        assertThat(state().stage()).isInstanceOf(Stage.Complete.class);
        assertThat(state().summaries())
                .hasSize(rounds)
                .allMatch(round -> round.voided().isEmpty());
        assertThat(state().truths()).isEmpty();
        double paid = state().roster().values().stream()
                .mapToDouble(member -> Double.parseDouble(member.earned().toString()))
                .sum();
        // Members show their pay after the network fee.
        assertThat(profit(OWNER)).as("the owner has back what nobody earned").isCloseTo(-paid / 0.98, within(1e-6));
    }

    void assertLeavingReleasesEverything() {
        for (int person : workers) {
            state().roster().keySet().stream()
                    .filter(member -> member.identity().equals(identity(person)))
                    .forEach(member -> await(
                            client().submit(Workshop.key(person), project(), new ProjectCommand.Leave(member.role()))));
        }
        until(world::isQuiet);
        new MoneyInvariants(world).assertReleasedBy(project());
    }

    void propose(int person, Function<ParticipantContext, Duty> duty) {
        duties.put(person, new Duties() {
            @Override
            public Duty proposer(ParticipantContext context) {
                return duty.apply(context);
            }
        });
    }

    /** Lets a proposer choose its set in another way. */
    void choose(int person, Function<TaskScreening, List<HiddenTasks.Entry>> choice) {
        propose(person, context -> new TaskProposerDuty(context) {
            @Override
            protected HiddenTasks choose(TaskScreening screening, int count) {
                return new HiddenTasks(choice.apply(screening));
            }
        });
    }

    /** Gives a proposer a screening that never ends. */
    void stall(int person) {
        propose(person, context -> new TaskProposerDuty(stalling(context)));
    }

    private ParticipantContext stalling(ParticipantContext context) {
        return new ParticipantContext(
                context.key(),
                context.role(),
                context.project(),
                context.network(),
                onVirtualTime(true),
                context.store(),
                context.outcomes(),
                context.misses(),
                context.executor(),
                context.listener(),
                context.working(),
                context.recorded());
    }

    HiddenTaskReport report(int round) {
        return attempt(round - 1).report().orElseThrow().hiddenTasks().orElseThrow();
    }

    double score(int round, int person) {
        return Tables.at(report(round).scores(), identity(person)) / 1e6;
    }

    TaskTerms terms(int round) {
        return world.read(attempt(round - 1).task().orElseThrow(), TaskState.Decided.class)
                .orElseThrow()
                .evidence()
                .terms();
    }

    void removeTokenizer() {
        tiny.initial()
                .manifest()
                .preprocessing()
                .values()
                .forEach(file -> blobs.remove(file.id().hash()));
        loseCopies();
    }
}
