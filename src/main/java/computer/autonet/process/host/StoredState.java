package computer.autonet.process.host;

import computer.autonet.base.ProcessId;
import computer.autonet.process.pekko.PekkoInternals;
import computer.autonet.protocol.process.ProcessState;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Reads a process's newest snapshot without starting the process, so it needs no cluster (HOST-10). */
public final class StoredState {
    private StoredState() {}

    /** Empty if there is none. Fails if this program cannot decode it. */
    public static CompletionStage<Optional<ProcessState<?>>> load(
            ActorSystem<?> system, HostSettings settings, ProcessId id, Duration patience) {
        var decoder = new Checkpoints<>(id, () -> false);
        return PekkoInternals.loadSnapshot(
                        system,
                        settings.snapshotStore(),
                        ProcessActor.persistenceId(id).id(),
                        patience)
                .thenApply(stored ->
                        stored.map(snapshot -> decoder.fromJournal(snapshot).state()));
    }
}
