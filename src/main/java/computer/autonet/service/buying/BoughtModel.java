package computer.autonet.service.buying;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.engine.buying.BuyerHost;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.ModelFormats;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.serve.RowSeller;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One model of a buying server. It writes the rows that a batch job would, and buys them at the model's market. Thread-safe. */
final class BoughtModel implements RowSeller, BuyerHost, AutoCloseable {
    private final ServerPurchase server;
    private final ServerTabs.Tab tab;
    private final IntFunction<JobModel> rounds;
    private final boolean followsProject;
    private final ModelDefinition definition;
    private final boolean pieces;
    private final PieceFormat prompts;
    private final PieceFormat embeddings;
    private final PieceFormat predictions;
    private volatile MarketSale sale;

    /** @param rounds gives the project's other rounds, if the server follows the best one on offer */
    BoughtModel(
            ServerPurchase server,
            JobModel model,
            RowComputer computer,
            ServerTabs.Tab tab,
            Optional<IntFunction<JobModel>> rounds) {
        this.server = server;
        this.tab = tab;
        this.rounds = rounds.orElse(round -> model);
        followsProject = rounds.isPresent() && model.function().isEmpty();
        definition = model.definition();
        pieces = model.takesPieces() && definition instanceof ModelManifest;
        prompts = ModelFormats.prompts(pieces);
        embeddings = pieces ? ModelFormats.embeddings() : new TextList();
        predictions = ModelFormats.predictions(definition, pieces);
        sale = new MarketSale(server, model, computer, tab, this);
    }

    JobModel model() {
        return sale.model();
    }

    @Override
    public Sold generate(BatchRow prompt, BooleanSupplier cancelled) {
        return buy(prompts, List.of(prompt), cancelled);
    }

    @Override
    public Sold embed(List<String> texts, int width, BooleanSupplier cancelled) {
        return buy(
                embeddings,
                texts.stream()
                        .map(text -> pieces
                                ? new BatchRow(PieceRows.text(text), 1, ModelFormats.embeddingBytes(width), Bytes.EMPTY)
                                : TextList.row(text, width))
                        .toList(),
                cancelled);
    }

    @Override
    public Sold score(List<TokenRows.Input> inputs, BooleanSupplier cancelled) {
        return buy(
                predictions, inputs.stream().map(input -> row(input.toBytes())).toList(), cancelled);
    }

    @Override
    public Sold predict(EncodedExamples examples, BooleanSupplier cancelled) {
        return buy(
                predictions,
                IntStream.range(0, examples.count())
                        .mapToObj(i -> pieces
                                ? row(PieceRows.sample(examples, i))
                                : ModelFormats.jsonRow(definition, RemoteModel.sample(examples, i)))
                        .toList(),
                cancelled);
    }

    @Override
    public Sold predict(float[][] images, BooleanSupplier cancelled) {
        return buy(
                predictions,
                Stream.of(images)
                        .map(pixels -> ModelFormats.jsonRow(definition, RemoteModel.sample(pixels)))
                        .toList(),
                cancelled);
    }

    private BatchRow row(Bytes input) {
        return new BatchRow(input, 1, ModelFormats.predictionBytes(definition), Bytes.EMPTY);
    }

    private Sold buy(PieceFormat format, List<BatchRow> rows, BooleanSupplier cancelled) {
        while (true) {
            MarketSale current = sale;
            try {
                return current.buy(format, rows, cancelled);
            } catch (CancellationException e) {
                if (current.equals(sale)) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void refillTab(Amount needed) {
        tab.refill(needed);
    }

    @Override
    public void attractProviders() {
        int offered = followsProject
                ? tab.market().expectedRound(server.purchase().order().providers())
                : 0;
        if (offered == 0 || offered == model().round()) {
            tab.renew();
            return;
        }
        JobModel next = rounds.apply(offered);
        MarketSale earlier = sale;
        sale = new MarketSale(server, next, server.computer(next), tab, this);
        report("the providers have moved to round " + offered + ", and so does this server");
        earlier.close();
    }

    @Override
    public void received(long request) {
        tab.received(request);
    }

    @Override
    public void foundFalse(Hash provider) {
        server.foundFalse(provider);
    }

    @Override
    public boolean isFalse(Hash provider) {
        return server.isFalse(provider);
    }

    @Override
    public void report(String line) {
        server.purchase().progress().accept(line);
    }

    @Override
    public void close() {
        sale.close();
    }
}
