package computer.autonet.service.batch;

import computer.autonet.engine.batch.BatchResults;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.util.function.Consumer;

/** Buys whole jobs. */
public record BatchPurchase(Session session, BatchOrder order, Consumer<String> progress) {
    /** Returns the cost and the checks. The journal is deleted once {@code delivery} has returned. */
    public Report buy(SoldWork work, RowSpool rows, Consumer<BatchResults> delivery) {
        try (var job = new BatchJob(this)) {
            var report = new Report();
            var results = job.run(work, rows, report, false);
            delivery.accept(new BatchResults(rows, results, job.checkedRows()));
            job.delivered();
            return report;
        }
    }
}
