package computer.autonet.service.buying;

import computer.autonet.client.Timer;
import computer.autonet.client.market.CommittedRows;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PatientMarket;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.engine.batch.TabMarket;
import computer.autonet.engine.buying.BoughtRow;
import computer.autonet.engine.buying.BuyerHost;
import computer.autonet.engine.buying.RowBuyer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.Pieces;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.JobMarkets;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import computer.autonet.service.serve.RowSeller;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Buys one function, or one round of a project, on a server's tab. */
final class MarketSale implements AutoCloseable {
    private final JobModel model;
    private final RowComputer computer;
    private final TabMarket sellers;
    private final PatientMarket patient;
    private final RowBuyer buyer;
    private final Optional<ReceiptModel> described;

    /** It takes over {@code computer}. */
    MarketSale(ServerPurchase server, JobModel model, RowComputer computer, ServerTabs.Tab tab, BuyerHost host) {
        this.model = model;
        this.computer = computer;
        BatchPurchase purchase = server.purchase();
        BatchOrder order = purchase.order();
        JobMarkets markets = server.markets(model);
        BatchPolicy policy = markets.policyAt(tab.market());
        Timer timer = purchase.session().client().timer();
        described = FileReceipts.describe(model, purchase);
        sellers = new TabMarket(
                tab.market(),
                order.payer().key(),
                tab.number(),
                markets.work().round(),
                order.providers(),
                policy,
                purchase.progress());
        tab.follow(sellers::moveTo);
        patient = new PatientMarket(sellers, timer, purchase.progress());
        buyer = new RowBuyer(patient, computer, policy, server.budget(), host, timer, server.patienceMillis());
    }

    JobModel model() {
        return model;
    }

    RowSeller.Sold buy(PieceFormat format, List<BatchRow> rows, BooleanSupplier cancelled) {
        List<BoughtRow> bought = buyer.buy(format, rows, cancelled);
        return new RowSeller.Sold(
                bought.stream().map(BoughtRow::output).toList(),
                described
                        .filter(any ->
                                bought.stream().allMatch(row -> row.piece().isPresent()))
                        .map(named -> new RowReceipt(
                                named, bought.stream().map(MarketSale::signed).toList(), MarketJson.object())));
    }

    /** A piece has the rows of several requests, and a receipt only its own. */
    private static SignedRow signed(BoughtRow row) {
        CommittedRows piece = row.piece().orElseThrow();
        return new SignedRow(
                piece.leaf(row.index(), row.input(), Pieces.Row.of(row.output())),
                row.index(),
                piece.tree().path(row.index()),
                piece.command());
    }

    /** Waits for the running checks, and until the jurors of its challenges have their evidence. */
    @Override
    public void close() {
        try (sellers;
                computer;
                patient) {
            buyer.close();
        }
    }
}
