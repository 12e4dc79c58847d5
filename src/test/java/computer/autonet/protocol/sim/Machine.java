package computer.autonet.protocol.sim;

import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.Trainer;
import computer.autonet.testkit.MemorySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** A machine on which participants' engines run, with a clock of its own. A crash leaves its work folder, and nothing else. */
final class Machine {
    private static final long LOOK_MILLIS = 3_000;
    private static final long LONGEST_LOOK_MILLIS = 8_000;

    private final World world;
    private final Map<Hash, byte[]> blobs;
    private final WorkListener listener;
    final Town.Folder folder = new Town.Folder();
    private final MemorySnapshot snapshot = new MemorySnapshot();
    private final long skewMillis;
    private final Function<Timer, SoftmaxTrainer> trainers;
    private final List<Consumer<WorkEngine>> staff = new ArrayList<>();
    private final Thread simulation = Thread.currentThread();
    private volatile Optional<AssertionError> strayThread = Optional.empty();
    private Run run;

    /** Whether it certifies logs for those of its participants who are on the committee. */
    boolean certifies;

    /** Replaces the softmax trainer from the next start on. It must complete its jobs on the simulation's thread. */
    Optional<Trainer> otherTrainer = Optional.empty();

    /** How often it has crashed. */
    int crashes;

    /**
     * @param blobs that the network keeps
     * @param trainingMillis how long it trains or measures a model
     */
    Machine(World world, Map<Hash, byte[]> blobs, long trainingMillis, WorkListener listener) {
        this(world, blobs, timer -> new SoftmaxTrainer(timer.after(trainingMillis)), listener);
    }

    /** @param trainers makes the trainer at each start */
    Machine(World world, Map<Hash, byte[]> blobs, Function<Timer, SoftmaxTrainer> trainers, WorkListener listener) {
        this.trainers = trainers;
        this.world = world;
        this.blobs = blobs;
        this.listener = listener;
        this.skewMillis = world.random.nextLong(-60_000, 60_000);
        this.run = new Run();
    }

    /** The trainer of the current run. */
    SoftmaxTrainer trainer() {
        return run.trainer;
    }

    NetworkClient client() {
        return run.client;
    }

    /** From now on this participant works here, also after a crash. */
    void employ(Consumer<WorkEngine> participant) {
        staff.add(participant);
        participant.accept(run.engine);
    }

    void crash(long awayMillis) {
        crashes++;
        run.up = false;
        world.after(awayMillis, () -> {
            run = new Run();
            staff.forEach(participant -> participant.accept(run.engine));
        });
    }

    /** From one start to the next crash: whatever was to happen after that does not. */
    final class Run implements Timer {
        private final NetworkClient client = new NetworkClient(Doorway.of(world, blobs, this), Witness.NONE, this);
        private final SoftmaxTrainer trainer = trainers.apply(this);
        private final WorkEngine engine =
                new WorkEngine(client, otherTrainer.orElse(trainer), folder, after(0), () -> true, listener);
        private final Certifier certifier = new Certifier(client, engine::members, () -> true, snapshot);
        private boolean up = true;
        private long entries;
        private long sinceMillis;

        Run() {
            certifyLater();
        }

        /** Less and less often while nothing happens, as three days would take long otherwise. */
        private void certifyLater() {
            if (strayThread.isPresent()) {
                throw strayThread.get();
            }
            if (world.entries() != entries) {
                entries = world.entries();
                sinceMillis = world.nowMillis();
            }
            long idleMillis = world.nowMillis() - sinceMillis;
            after(Math.max(LOOK_MILLIS, Math.min(LONGEST_LOOK_MILLIS, idleMillis / 20)))
                    .execute(() -> {
                        if (certifies) {
                            certifier.turn();
                        }
                        certifyLater();
                    });
        }

        boolean isUp() {
            return up;
        }

        @Override
        public long millis() {
            return world.nowMillis() + skewMillis;
        }

        @Override
        public Executor after(long millis) {
            return task -> {
                if (!simulation.equals(Thread.currentThread())) {
                    // Thrown later, because a future would swallow it here.
                    strayThread = Optional.of(new AssertionError(
                            "the event queue is not thread-safe: compute on Runnable::run or the machine's timer"));
                    return;
                }
                world.after(millis, () -> {
                    if (up) {
                        task.run();
                    }
                });
            };
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            after(millis).execute(() -> answer.completeExceptionally(new TimeoutException()));
            return answer;
        }

        /** Meanwhile all others go on. */
        @Override
        public <T> T await(CompletableFuture<T> answer) {
            while (!answer.isDone()) {
                if (!up || !world.step(Long.MAX_VALUE)) {
                    throw new CompletionException(new IllegalStateException("the machine has crashed"));
                }
            }
            return answer.join();
        }
    }
}
