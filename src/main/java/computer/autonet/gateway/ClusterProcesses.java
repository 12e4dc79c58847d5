package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.process.access.Overloaded;
import computer.autonet.process.access.Processes;
import computer.autonet.process.access.Reply;
import computer.autonet.process.access.Unanswered;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** Gives the gateway access to the cluster's processes, and turns their failures into problems. */
public final class ClusterProcesses implements ProcessAccess {
    private final Processes processes;
    private final BooleanSupplier journalAnswers;

    /** @param journalAnswers whether the journal answered its last probe; while it does not, nobody waits for it here */
    public ClusterProcesses(Processes processes, BooleanSupplier journalAnswers) {
        this.processes = processes;
        this.journalAnswers = journalAnswers;
    }

    @Override
    public CompletionStage<Receipt> submit(MessageCodec.Accepted message) {
        return told(() -> processes.submit(message)).thenApply(reply -> {
            if (reply instanceof Reply.Refused refused) {
                throw Problem.of(refused.refusal());
            }
            return ((Reply.Accepted) reply).receipt();
        });
    }

    @Override
    public CompletionStage<Boolean> hasBegun(ProcessId process) {
        return told(() -> processes.hasBegun(process));
    }

    @Override
    public CompletionStage<ProcessView> query(ProcessId process, Question question) {
        return told(() -> processes.query(process, question));
    }

    @Override
    public CompletionStage<Bytes> prove(ProcessId process, String table, Bytes key) {
        return told(() -> processes.prove(process, table, key));
    }

    @Override
    public CompletionStage<Bytes> consult(ProcessId process, Bytes question) {
        return told(() -> processes.consult(process, question)).thenApply(reply -> {
            if (reply instanceof Reply.Refused refused) {
                throw Problem.of(refused.refusal());
            }
            return ((Reply.Computed) reply).result();
        });
    }

    @Override
    public Source<Bytes, NotUsed> watch(ProcessId process, long fromSlot) {
        return read(() -> processes.watch(process, fromSlot));
    }

    @Override
    public CompletionStage<Optional<Bytes>> next(ProcessId process, long slot, Duration patience) {
        return told(() -> processes.next(process, slot, patience));
    }

    @Override
    public Source<Bytes, NotUsed> entries(ProcessId process, long fromSlot) {
        return read(() -> processes.entries(process, fromSlot));
    }

    @Override
    public Source<Bytes, NotUsed> entry(ProcessId process, long slot) {
        return read(() -> processes.entry(process, slot));
    }

    @Override
    public Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix) {
        return read(() -> processes.processIds(kinds, hexPrefix));
    }

    @Override
    public CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds) {
        return told(() -> processes.changedLogs(since, kinds))
                .thenApply(
                        changed -> new ChangedLogs(read(changed::revisions), changed.cursor(), changed.everything()));
    }

    /** GATE-05: a cluster that cannot answer is unavailable, a node with too much to do is exhausted. */
    private <T> CompletionStage<T> told(Supplier<CompletionStage<T>> answer) {
        return journalAnswers.getAsBoolean()
                ? answer.get().exceptionallyCompose(failure -> CompletableFuture.failedFuture(told(failure)))
                : CompletableFuture.failedFuture(silent());
    }

    private <T> Source<T, NotUsed> read(Supplier<Source<T, NotUsed>> source) {
        return journalAnswers.getAsBoolean()
                ? source.get().mapError(Throwable.class, ClusterProcesses::told)
                : Source.failed(silent());
    }

    private static Throwable told(Throwable failure) {
        Throwable cause = Causes.of(failure);
        String found = String.valueOf(cause.getMessage());
        if (cause instanceof Unanswered) {
            return Problem.unavailable(
                    found, "repeat the same request in a few seconds; a message that was recorded returns its receipt");
        }
        return cause instanceof Overloaded ? Problem.of(Code.FULL, found, "repeat the request in a second") : cause;
    }

    private static Problem silent() {
        return Problem.unavailable(
                "the journal of this node does not answer",
                "check that the node's database is running and reachable; with an embedded journal,"
                        + " check its disk and free space and restart the node; or ask another node");
    }
}
