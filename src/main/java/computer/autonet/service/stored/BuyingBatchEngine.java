package computer.autonet.service.stored;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.protocol.process.Code;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.PurchaseSummary;
import computer.autonet.service.buying.ServerPurchase;
import computer.autonet.service.serve.ServedModel;
import java.util.Optional;

/** FILES-05: buys a batch as a job, on a tab of its own, with money that the server's budget lends. */
public record BuyingBatchEngine(ServerPurchase server) implements BatchEngine {
    @Override
    public boolean buys() {
        return true;
    }

    /** At a project's market a job would share the server's tab. */
    @Override
    public boolean takesBatches(ServedModel model) {
        return server.model(model.name()).function().isPresent();
    }

    /** Live requests keep half of the budget, until half no longer buys a row. */
    @Override
    public void run(Run run) {
        boolean all = false;
        while (true) {
            Amount lent = server.lend(all ? server.left() : server.left().share(1, 2));
            var loan = new Loan(server, run.supervisor());
            try {
                buy(run, lent, loan);
                return;
            } catch (RefusedException e) {
                if (!e.is(Code.INSUFFICIENT_FUNDS) || (all && loan.committed.isZero())) {
                    throw e;
                }
                all = loan.committed.isZero();
            } finally {
                server.repay(lent.minus(lent.min(loan.committed)));
            }
        }
    }

    private void buy(Run run, Amount lent, Loan loan) {
        if (lent.isZero() && !loan.wantsStop()) {
            throw new RefusedException(Code.INSUFFICIENT_FUNDS.name(), "the budget is spent", "raise it");
        }
        BatchOrder usual = server.purchase().order();
        var order = new BatchOrder(
                usual.payer(),
                Optional.of(lent),
                usual.maxPrice(),
                usual.providers(),
                usual.check(),
                usual.market(),
                usual.court(),
                true,
                usual.pieceMillis(),
                Optional.of(run.state()),
                usual.consent());
        // Answers are not shared with other jobs, so deleting a batch's files deletes them.
        var purchase = new BatchPurchase(
                server.purchase().session(), order, CacheSettings.DEFAULTS.limitedTo(0), run.progress());
        new FileInference(server.model(run.model().name()), run.request(), run.progress(), loan)
                .buy(purchase, result -> {
                    run.written().accept(result.purchase().map(PurchaseSummary::cost));
                    return true;
                });
    }

    /** Learns how much of the loan is gone, and shares the bans of the job and the server. */
    private static final class Loan implements JobSupervisor {
        private final ServerPurchase server;
        private final JobSupervisor batch;
        private Amount committed = Amount.ZERO;

        Loan(ServerPurchase server, JobSupervisor batch) {
            this.server = server;
            this.batch = batch;
        }

        @Override
        public void read(RowSpool rows, long failedInputs) {
            batch.read(rows, failedInputs);
        }

        @Override
        public void advanced(long rows, long total) {
            batch.advanced(rows, total);
        }

        @Override
        public boolean wantsStop() {
            return batch.wantsStop();
        }

        @Override
        public void committed(Amount total) {
            committed = total;
        }

        @Override
        public void foundFalse(Hash provider) {
            server.foundFalse(provider);
        }

        @Override
        public boolean isFalse(Hash provider) {
            return server.isFalse(provider);
        }
    }
}
