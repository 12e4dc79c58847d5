package computer.autonet.engine.governance.jury;

import computer.autonet.base.Bytes;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.ModelReview;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.project.ProjectState;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/** Generates the answers of one model review within its token budget, alike for the asker and the judges (TRIAL-16). */
public final class ReviewGenerator implements AutoCloseable {
    private final MarketModel model;
    private int tokensLeft = ModelReview.MAX_TOKENS;

    /** Downloads the model of a published round. */
    public ReviewGenerator(MarketModel.Loader loader, NetworkClient client, ProjectState.Founded project, int round) {
        model = PublishedModels.download(loader, client, project, round);
    }

    /** @throws MarketModel.InvalidRequestException also if the answer could exceed the budget */
    public ModelReview.Generation generate(String request, BooleanSupplier cancelled) {
        MarketModel.Output output =
                model.answer(Bytes.of(request.getBytes(StandardCharsets.UTF_8)), tokensLeft, cancelled);
        tokensLeft -= output.units();
        return new ModelReview.Generation(request, new String(output.bytes().toArray(), StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        model.close();
    }
}
