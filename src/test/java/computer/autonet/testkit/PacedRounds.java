package computer.autonet.testkit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** An owner who pays for one round of a {@link TinyProject} at a time, so that training goes on for long and leaves the processor to others. */
public final class PacedRounds implements AutoCloseable {
    private static final long ROUND_SECONDS = 75;

    private final ScheduledExecutorService pace = Executors.newSingleThreadScheduledExecutor();
    private final NetworkClient client;
    private final SigningKey owner;
    private final ProcessId project;
    private final Duration interval;
    private final Future<?> owning;

    /** The founding has paid for the first. */
    private int paid = 1;

    private final AtomicInteger wanted = new AtomicInteger(1);

    private volatile int published;
    private long nextNanos = System.nanoTime();

    /** @param interval from the payment for one round to that for the next, at least */
    public PacedRounds(NetworkClient client, SigningKey owner, ProcessId project, Duration interval) {
        this.client = client;
        this.owner = owner;
        this.project = project;
        this.interval = interval;
        this.owning = pace.scheduleWithFixedDelay(this::look, 0, 1, TimeUnit.SECONDS);
    }

    /** So many more. */
    public void begin(int rounds) {
        wanted.addAndGet(rounds);
    }

    private void look() {
        if (!(Local.await(client.project(project), ROUND_SECONDS).state() instanceof ProjectState.Founded state)) {
            return;
        }
        published = (int) state.summaries().stream()
                .filter(summary -> summary.voided().isEmpty())
                .count();
        if (!(state.stage() instanceof Stage.Paused)) {
            return;
        }
        if (published == paid && paid < wanted.get() && System.nanoTime() - nextNanos >= 0) {
            nextNanos = System.nanoTime() + interval.toNanos();
            pay();
        }
        if (published < paid) {
            // It pauses again if the money is still on its way.
            Local.await(client.submit(owner, project, new ProjectCommand.Resume()), ROUND_SECONDS);
        }
    }

    /** Less what the last round has left in the escrow, which would add up to further rounds. */
    private void pay() {
        ProcessId account = ProcessId.owned(
                Kind.ACCOUNT,
                Local.await(client.network(), ROUND_SECONDS).id(),
                owner.identity().address());
        Amount left = Local.await(client.account(project.hash()), ROUND_SECONDS)
                .state()
                .balance(Asset.ATN);
        var missing = new AccountCommand.Transfer(project.hash(), TinyProject.REWARD.minus(left));
        Local.await(client.submit(owner, account, missing), ROUND_SECONDS);
        paid++;
    }

    public int published() {
        return published;
    }

    /**
     * Until all that were begun are published.
     *
     * @param participants their errors, for the message of a timeout
     */
    public void await(Callable<String> participants) throws InterruptedException {
        long deadline = Patience.until(ROUND_SECONDS);
        try {
            while (published() < wanted.get()) {
                if (owning.isDone()) {
                    owning.get();
                }
                Patience.pauseBefore(deadline, "round " + wanted + " is published");
            }
        } catch (ExecutionException | AssertionError e) {
            throw StallReport.of(e, client, project, participants);
        }
    }

    @Override
    public void close() {
        pace.shutdownNow();
    }
}
