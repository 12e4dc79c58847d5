package computer.autonet.terminal.output;

import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Subscription;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.terminal.Session;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Formats a log entry as one line. */
public final class EntryReport {
    private EntryReport() {}

    public static void print(OutputOptions output, SealedEntry entry) {
        Draft draft = entry.draft();
        List<String> events =
                draft.events().stream().map(e -> e.getClass().getSimpleName()).toList();
        Instant at = Instant.ofEpochMilli(draft.timestampMillis());
        String cause = cause(draft.input());
        String outcome = draft.bounced()
                .map(refusal -> "refused " + refusal.code())
                .orElse(events.isEmpty() ? "-" : String.join(" ", events));
        output.line(
                String.format("%5d  %-24s  %-40s  %s", draft.slot(), at, cause, outcome),
                new Report()
                        .with("slot", draft.slot())
                        .with("timestampMillis", draft.timestampMillis())
                        .with("input", cause)
                        .with("events", (Object) events)
                        .with("refused", draft.bounced().map(Object::toString))
                        .with("hash", entry.hash()));
    }

    private static String cause(Input input) {
        if (input instanceof Input.Signed signed) {
            return signed.command().getClass().getSimpleName() + " by "
                    + signed.sender().brief();
        }
        if (input instanceof Input.FromProcess from) {
            String what = from.payload().command().getClass().getSimpleName();
            String became = from.payload() instanceof Payload.Ask
                    ? ""
                    : from.payload() instanceof Payload.Done ? "acceptance of " : "return of ";
            return became + what + " from " + from.source().brief();
        }
        return input instanceof Input.Computed computed
                ? computed.result().getClass().getSimpleName() + " by the host"
                : "deadline";
    }

    /** Prints entries as they come, until the project is complete or nobody reads them. */
    public static void follow(OutputOptions output, Session session, ProcessId process, long fromSlot) {
        follow(output, session, process, fromSlot, entry -> print(output, entry));
    }

    /** The same in a form of its own. */
    public static void follow(
            OutputOptions output, Session session, ProcessId process, long fromSlot, Consumer<SealedEntry> printer) {
        var complete = new CompletableFuture<Void>();
        Subscription watch = session.client().watch(process, fromSlot, entry -> {
            printer.accept(entry);
            if (output.unread() || entry.draft().events().stream().anyMatch(ProjectEvent.Completed.class::isInstance)) {
                complete.complete(null);
            }
        });
        watch.ended().whenComplete((ended, failure) -> {
            if (failure == null) {
                complete.complete(null);
            } else {
                complete.completeExceptionally(failure);
            }
        });
        try {
            complete.get();
        } catch (ExecutionException e) {
            throw Causes.of(e) instanceof RuntimeException known ? known : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            watch.close();
        }
    }
}
