package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Receipt;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/** Processes that do as the test says. */
public class ScriptedLog implements ProcessAccess {
    public volatile Function<Bytes, CompletionStage<Receipt>> submit =
            message -> CompletableFuture.failedFuture(new AssertionError());
    public volatile Function<ProcessId, CompletionStage<ProcessView>> query =
            id -> CompletableFuture.failedFuture(new AssertionError());
    public volatile Predicate<ProcessId> begun = id -> true;
    /** Those that stand from a slot on. */
    public volatile LongFunction<Source<Bytes, NotUsed>> entries = slot -> Source.empty();

    @Override
    public CompletionStage<Receipt> submit(MessageCodec.Accepted message) {
        return submit.apply(message.input().raw());
    }

    @Override
    public CompletionStage<Boolean> hasBegun(ProcessId process) {
        return CompletableFuture.completedFuture(begun.test(process));
    }

    @Override
    public CompletionStage<ProcessView> query(ProcessId process, Question question) {
        return query.apply(process);
    }

    @Override
    public CompletionStage<Bytes> prove(ProcessId process, String table, Bytes key) {
        return CompletableFuture.failedFuture(new AssertionError());
    }

    @Override
    public CompletionStage<Bytes> consult(ProcessId process, Bytes question) {
        return CompletableFuture.failedFuture(new AssertionError());
    }

    @Override
    public Source<Bytes, NotUsed> watch(ProcessId process, long fromSlot) {
        return Source.<Bytes>maybe().mapMaterializedValue(any -> NotUsed.getInstance());
    }

    @Override
    public CompletionStage<Optional<Bytes>> next(ProcessId process, long slot, Duration patience) {
        return new CompletableFuture<>();
    }

    @Override
    public Source<Bytes, NotUsed> entries(ProcessId process, long fromSlot) {
        return entries.apply(fromSlot);
    }

    @Override
    public Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix) {
        return Source.empty();
    }

    @Override
    public CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds) {
        return CompletableFuture.completedFuture(new ChangedLogs(Source.empty(), Bytes.EMPTY, true));
    }
}
