package computer.autonet.engine.retention;

import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.MarketClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.storage.IndexStore;
import computer.autonet.port.storage.PrunableBlobs;
import computer.autonet.port.storage.RetentionTimes;
import computer.autonet.port.storage.TemporaryUploads;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Deletes the data, updates and intermediate models of projects, and the payloads of markets, whose retention time has passed,
 * and payloads that nobody needs any more. It has no thread of its own, and takes all time from the client's timer. Sweeps take turns.
 */
public final class BlobPruner {
    /** The logs are read again after this many blobs, so that a decision rests on recent references. */
    private static final int BATCH = 256;

    /** By how much the clock of the node that took an upload may be ahead of the market's host. */
    private static final long SLACK_MILLIS = 60_000;

    /** Of each table of a market's state. */
    private static final int PAGE_ROWS = 1_000;

    /** Releases temporary uploads in place of a project. No process has this id. */
    private static final ProcessId NO_HOLDER = new ProcessId(Kind.PROJECT, Hash.digest("temporary uploads"));

    private final NetworkClient client;
    private final PrunableBlobs blobs;
    private final BlobReferences references;
    private final ExpiryQueue queue;
    private final MarketPayloads payloads;
    private final ReferenceIndexer indexer;
    private final TemporaryUploads temporary;
    private long previousSweepMillis;

    /** Retention applies to the projects created after the first construction on these rows with a {@code retention} above zero. */
    public BlobPruner(NetworkClient client, IndexStore rows, PrunableBlobs blobs, Duration retention) {
        this.client = client;
        this.blobs = blobs;
        this.references = new BlobReferences(rows);
        this.queue = new ExpiryQueue(rows, retention, client.timer().millis());
        this.payloads = new MarketPayloads(client, rows, references, new RetentionTimes(rows, retention));
        this.indexer = new ReferenceIndexer(client, rows, references, queue, payloads);
        this.temporary = new TemporaryUploads(rows);
    }

    /** Whether this node knows of a payload or another temporary upload that is still stored. */
    public boolean hasPayloads() {
        return !temporary.madeBy(Long.MAX_VALUE, "", 1).isEmpty();
    }

    /** Prunes all that is due, and returns the number of blobs. After a failure, the next sweep continues the work. */
    public long sweep() {
        return sweep(client.timer().millis());
    }

    /** The same for what is due at the given time. */
    public synchronized long sweep(long nowMillis) {
        if (!payloads.times().isSet() && !hasPayloads()) {
            return 0;
        }
        indexer.catchUp();
        long pruned = 0;
        for (var due = queue.next(Optional.empty(), nowMillis); due.isPresent(); due = queue.next(due, nowMillis)) {
            // RETAIN-12: otherwise the project stays in the queue, and keeps holding its blobs.
            if (await(blobs.hasExpired(
                    createdMillis(due.get().project()), due.get().settledMillis()))) {
                pruned += prune(due.get());
            }
        }
        return pruned + pruneUnneeded(nowMillis) + prunePayloads(nowMillis) + pruneTemporary(nowMillis);
    }

    /** RETAIN-13. It lags by one sweep, so that a command can follow its upload however short the retention time is. */
    private long pruneTemporary(long nowMillis) {
        long latest = previousSweepMillis - payloads.times().payloadMillis();
        previousSweepMillis = nowMillis;
        long count = 0;
        List<TemporaryUploads.Upload> batch = temporary.madeBy(latest, "", BATCH);
        while (!batch.isEmpty()) {
            indexer.catchUp();
            for (TemporaryUploads.Upload upload : batch) {
                if (await(blobs.hasExpired(upload.millis(), upload.millis()))) {
                    references.contributed(NO_HOLDER, upload.blob(), upload.uploader());
                    count += release(NO_HOLDER, upload.blob(), upload.millis()) ? 1 : 0;
                    temporary.remove(upload);
                }
            }
            batch = temporary.madeBy(latest, batch.get(batch.size() - 1).position(), BATCH);
        }
        return count;
    }

    /** MARKET-23: a payload that is still needed stays in the queue for the next sweep. */
    private long prunePayloads(long nowMillis) {
        long count = 0;
        List<MarketPayloads.Named> batch = payloads.due("", nowMillis, BATCH);
        while (!batch.isEmpty()) {
            indexer.catchUp();
            Map<ProcessId, MarketState> markets = new HashMap<>();
            for (MarketPayloads.Named payload : batch) {
                long named = payload.namedMillis();
                if (named + payloads.times().payloadMillis() <= nowMillis
                        && isFinal(markets.computeIfAbsent(payload.market(), this::market), payload.request())
                        && await(blobs.hasExpired(named, named))) {
                    count += release(
                                    payload.holder(),
                                    payload.blob(),
                                    Math.min(payload.dueMillis(), named + SLACK_MILLIS))
                            ? 1
                            : 0;
                    payloads.remove(payload);
                }
            }
            batch = payloads.due(batch.get(batch.size() - 1).position(), nowMillis, BATCH);
        }
        return count;
    }

    /** RETAIN-14. Nothing is indexed while the requests are chosen, so each market's state is newer than all of them. */
    private long pruneUnneeded(long nowMillis) {
        Map<ProcessId, MarketState> markets = new HashMap<>();
        List<MarketPayloads.Request> done = new ArrayList<>();
        for (var batch = payloads.unneeded("", BATCH);
                !batch.isEmpty();
                batch = payloads.unneeded(batch.get(batch.size() - 1).position(), BATCH)) {
            batch.stream()
                    .filter(request ->
                            isFinal(markets.computeIfAbsent(request.market(), this::market), request.number()))
                    .filter(request -> isPastRepeats(request, Tables.at(markets, request.market()), nowMillis))
                    .forEach(done::add);
        }
        long count = 0;
        for (int i = 0; i < done.size(); i++) {
            // A request has up to two blobs.
            if (i % (BATCH / 2) == 0) {
                indexer.catchUp();
            }
            for (MarketPayloads.Named payload : payloads.of(done.get(i))) {
                long uploadedBy = payload.namedMillis() + slackMillis(Tables.at(markets, payload.market()));
                count += release(payload.holder(), payload.blob(), uploadedBy, blobs::pruneEarly) ? 1 : 0;
                payloads.remove(payload);
            }
            payloads.finish(done.get(i));
        }
        return count;
    }

    /**
     * A repeated request gets the same encrypted answer, so a buyer can make a provider upload a blob again. Only uploads from about the time
     * of the entry are released, and only once any request that caused one is over, and so holds the blob itself.
     */
    private boolean isPastRepeats(MarketPayloads.Request request, MarketState market, long nowMillis) {
        long waitMillis = slackMillis(market) + market.terms().orElseThrow().answerMillis();
        return payloads.of(request).stream().allMatch(payload -> payload.namedMillis() + waitMillis <= nowMillis);
    }

    private static long slackMillis(MarketState market) {
        return Math.min(SLACK_MILLIS, market.terms().orElseThrow().answerMillis());
    }

    private MarketState market(ProcessId id) {
        return new MarketClient(client, id).observe(PAGE_ROWS).state();
    }

    /** Whether no trial can need the request any more. A row beyond a full page may exist. */
    private static boolean isFinal(MarketState page, long request) {
        return Stream.<SortedMap<Long, ?>>of(page.pending(), page.answered(), page.trials())
                .noneMatch(table ->
                        table.containsKey(request) || (table.size() >= PAGE_ROWS && table.lastKey() < request));
    }

    /** Ends one hold, and returns whether the blob is pruned. */
    private boolean release(ProcessId holder, BlobId blob, long uploadedByMillis) {
        return release(holder, blob, uploadedByMillis, blobs::prune);
    }

    private boolean release(
            ProcessId holder,
            BlobId blob,
            long uploadedByMillis,
            BiFunction<BlobId, Map<Identity, Long>, CompletionStage<Boolean>> prune) {
        Map<Identity, Long> released = references.release(holder, blob, uploadedByMillis);
        boolean pruned = !released.isEmpty() && await(prune.apply(blob, released));
        references.finish(holder, blob, pruned);
        return pruned;
    }

    private long createdMillis(ProcessId project) {
        Bytes first = await(client.stored(project, 0, 1, LogSource.PART_BYTES)).get(0);
        return EntryCodec.read(project, first).draft().timestampMillis();
    }

    private long prune(ExpiryQueue.Expiry expiry) {
        ProcessId id = expiry.project();
        // The state comes first, so that the index knows every settlement that it shows.
        var project = (ProjectState.Founded) await(client.project(id)).state();
        indexer.catchUp();
        if (!(project.stage() instanceof Stage.Complete)
                || !project.nonFinal().pending().isEmpty()
                || !queue.isLatest(expiry)) {
            queue.drop(expiry);
            return 0;
        }
        long count = 0;
        for (var batch = references.blobs(id, BATCH); !batch.isEmpty(); batch = references.blobs(id, BATCH)) {
            results(id, project).forEach(references::keep);
            for (BlobId blob : batch) {
                count += release(id, blob, expiry.settledMillis()) ? 1 : 0;
            }
            indexer.catchUp();
        }
        queue.finish(expiry);
        return count;
    }

    /** RETAIN-03: the models that stay, and everything that loads them. */
    private Stream<BlobId> results(ProcessId id, ProjectState.Founded project) {
        Stream<BlobId> models = Stream.concat(
                        Stream.of(project.ranking().best(), project.latestRound(), project.servedRound()),
                        references.offeredRounds(id))
                .filter(round -> round >= 1 && round <= project.models().size())
                .map(round -> project.models().get(round - 1));
        return Stream.concat(
                models,
                EventBlobs.named(List.of(
                        project.terms().initialModel(), project.terms().recipe(), RoundPolicies.access(project))));
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
