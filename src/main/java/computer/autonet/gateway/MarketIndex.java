package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/** The open markets (MARKET-21). The first request reads every market, and later ones only those whose log has changed. */
final class MarketIndex {
    private static final int PARALLEL_READS = 8;

    /** One page has all providers and tabs. */
    private static final int PAGE_ROWS = 1_000;

    private final ProcessAccess log;
    private final InstantSource clock;
    private final Materializer materializer;
    private final Map<ProcessId, Long> openUntil = new ConcurrentHashMap<>();
    private final Set<ProcessId> unread = ConcurrentHashMap.newKeySet();
    private volatile Bytes cursor = Bytes.EMPTY;

    /** The latest refresh. Requests share it while it waits for the one before. */
    private CompletableFuture<List<ProcessId>> last = CompletableFuture.completedFuture(List.of());

    private boolean lastHasStarted = true;

    MarketIndex(ProcessAccess log, InstantSource clock, Materializer materializer) {
        this.log = log;
        this.clock = clock;
        this.materializer = materializer;
    }

    /** Includes the markets that could not be read. */
    Source<ProcessId, NotUsed> open() {
        return Source.lazyCompletionStage(this::refreshed)
                .mapError(CompletionException.class, Causes::of)
                .mapConcat(ids -> ids);
    }

    private synchronized CompletionStage<List<ProcessId>> refreshed() {
        if (lastHasStarted) {
            lastHasStarted = false;
            last = last.exceptionally(failure -> List.of())
                    .thenComposeAsync(before -> refresh(), materializer.executionContext());
        }
        return last.copy();
    }

    private CompletionStage<List<ProcessId>> refresh() {
        synchronized (this) {
            lastHasStarted = true;
        }
        return log.changedLogs(cursor, Set.of(MarketRules.KIND))
                .thenCompose(changed -> changed.revisions()
                        .runForeach(row -> unread.add(row.getKey()), materializer)
                        .thenRun(() -> cursor = changed.cursor()))
                .thenCompose(marked -> Source.from(List.copyOf(unread))
                        .mapAsyncUnordered(PARALLEL_READS, this::read)
                        .run(materializer))
                .thenApply(done -> {
                    long now = clock.millis();
                    openUntil.values().removeIf(until -> until <= now);
                    return Stream.concat(openUntil.keySet().stream(), unread.stream())
                            .distinct()
                            .sorted()
                            .toList();
                });
    }

    private CompletionStage<Boolean> read(ProcessId market) {
        return log.query(market, Question.rows(0, PAGE_ROWS))
                .thenApply(view -> {
                    var state = (MarketState) KindCodec.of(MarketRules.KIND)
                            .stateFromProto(StateCodec.domain(MarketRules.KIND, view.domain()));
                    openUntil.put(market, state.openUntilMillis());
                    return unread.remove(market);
                })
                .exceptionally(failure -> false);
    }
}
