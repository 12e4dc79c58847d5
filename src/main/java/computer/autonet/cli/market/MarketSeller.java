package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.cli.project.InferenceSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.service.serve.PaidPredictions;
import computer.autonet.v1.Sample;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Sells the predictions of {@code infer --market --input}.
 *
 * @param tabBalance empty if the buyer has no open tab
 */
record MarketSeller(ModelDefinition model, CheckedPurchases purchases, Supplier<Optional<Amount>> tabBalance)
        implements InferenceSource.Seller {
    @Override
    public void requireAffordable(long inputs) {
        purchases.requireAffordable(inputs, tabBalance.get());
        purchases.expect(inputs);
    }

    @Override
    public void buy(List<Sample> samples, Consumer<float[]> outputs) {
        new PaidPredictions(model, purchases.buyer(), purchases::ask).predict(samples, outputs);
    }
}
