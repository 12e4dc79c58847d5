package computer.autonet.service.batch;

import computer.autonet.base.Hash;
import computer.autonet.engine.batch.AnswerFolder;
import computer.autonet.engine.batch.BatchResults;
import computer.autonet.engine.batch.RowIdentity;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.file.IoFailure;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/** Buys whole jobs. */
public record BatchPurchase(
        Session session, BatchOrder order, CacheSettings cache, FileReceipts.Mode receipts, Consumer<String> progress) {
    public BatchPurchase(Session session, BatchOrder order, CacheSettings cache, Consumer<String> progress) {
        this(session, order, cache, FileReceipts.Mode.IF_POSSIBLE, progress);
    }

    public BatchPurchase(Session session, BatchOrder order, Consumer<String> progress) {
        this(session, order, CacheSettings.DEFAULTS, progress);
    }

    /** Returns the cost and the checks. The journal is deleted once {@code delivery} has returned, and no answer is kept. */
    public PurchaseSummary buyRows(SoldWork work, RowSpool rows, Consumer<BatchResults> delivery) {
        return buyRows(work, rows, Optional.empty(), delivery);
    }

    /** With {@code reuse}, answers also come from the cache and go to it. */
    PurchaseSummary buyRows(
            SoldWork work, RowSpool rows, Optional<RowIdentity> reuse, Consumer<BatchResults> delivery) {
        try (var job = new BatchJob(this)) {
            var results = job.run(work, rows, reuse);
            PurchaseSummary summary = job.summary(false);
            delivery.accept(new BatchResults(rows, results, job.checkedRows()));
            job.delivered();
            return summary;
        }
    }

    /** BATCH-14: no later job reuses an answer of this provider. */
    public void markFalse(Hash provider) {
        AnswerFolder folder = cache.bought(order.journals());
        try {
            folder.markFalse(provider);
        } catch (IOException e) {
            progress.accept("warning: delete " + folder.path() + ", which may hold false answers ("
                    + IoFailure.reason(e) + ")");
        }
    }
}
