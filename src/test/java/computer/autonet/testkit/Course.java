package computer.autonet.testkit;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.task.TaskEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** How a project goes on, as its log and those of its tasks tell. */
public final class Course implements AutoCloseable {
    /** Completes with the first task. */
    public final CompletableFuture<ProcessId> training = new CompletableFuture<>();

    /** Completes when the beacon is asked for that draws a committee. */
    public final CompletableFuture<Void> beacon = new CompletableFuture<>();

    /** Completes when a committee begins to repeat what solvers did. */
    public final CompletableFuture<Void> replay = new CompletableFuture<>();

    /** Completes when the first round is published. */
    public final CompletableFuture<Void> firstRound = new CompletableFuture<>();

    /** Completes when there are no more rounds, with the reason if some were to come. */
    public final CompletableFuture<String> over = new CompletableFuture<>();

    public final List<RoundSummary> published = Collections.synchronizedList(new ArrayList<>());
    private final NetworkClient client;
    private final ProcessId project;
    private final List<Subscription> watches = new CopyOnWriteArrayList<>();
    private Set<Identity> awaited = Set.of();
    private long afterMillis;
    private CompletableFuture<Identity> acted = new CompletableFuture<>();

    public Course(NetworkClient client, ProcessId project) {
        this.client = client;
        this.project = project;
        watches.add(client.watch(project, 0, this::follow));
    }

    /** Completes when one of these has signed an act of a round that is recorded after this time. */
    public synchronized CompletableFuture<Identity> actOf(Set<Identity> who, Instant after) {
        awaited = who;
        afterMillis = after.toEpochMilli();
        acted = new CompletableFuture<>();
        return acted;
    }

    /** Waits for a milestone of the project. A timeout has a {@link StallReport}, which includes {@code participants}. */
    public <T> T await(CompletableFuture<T> milestone, long seconds, Callable<String> participants) {
        try {
            return Local.await(milestone, seconds);
        } catch (AssertionError e) {
            throw StallReport.of(e, client, project, participants);
        }
    }

    private void follow(SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof ProjectEvent.TaskCreated created) {
                watches.add(client.watch(created.task(), 0, this::act));
                training.complete(created.task());
            } else if (event instanceof ProjectEvent.CommitteeWanted) {
                beacon.complete(null);
            } else if (event instanceof ProjectEvent.AttemptEnded ended
                    && ended.summary().voided().isEmpty()) {
                published.add(ended.summary());
                firstRound.complete(null);
            } else if (event instanceof ProjectEvent.Completed) {
                over.complete("");
            } else if (event instanceof ProjectEvent.Paused paused) {
                over.complete(paused.reason());
            }
        }
    }

    private synchronized void act(SealedEntry entry) {
        if (entry.draft().events().stream().anyMatch(TaskEvent.SharesClosed.class::isInstance)) {
            replay.complete(null);
        }
        if (entry.draft().input() instanceof Input.Signed signed
                && entry.draft().timestampMillis() > afterMillis
                && awaited.contains(signed.sender())) {
            acted.complete(signed.sender());
        }
    }

    @Override
    public void close() {
        watches.forEach(Subscription::close);
    }
}
