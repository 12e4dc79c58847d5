package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.ml.inference.UnitWork;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** The price of one unit that workers ask unless told otherwise, and that buyers expect (SELL-07). */
public final class DefaultPrice {
    /** The work is only an estimate, and people read prices. */
    private static final MathContext DIGITS = new MathContext(2);

    private static final int TENTHS = 10;

    private DefaultPrice() {}

    /** At a market with these terms, which sells this function. */
    public static Amount of(MarketTerms terms, MarketFunction function) {
        return followsModel(terms) ? of(function) : SellerPolicy.BASE_PRICE;
    }

    /** Reads what the market sells. It blocks. */
    public static Amount at(MarketClient market) {
        if (!followsModel(market.terms())) {
            return SellerPolicy.BASE_PRICE;
        }
        Optional<SoldFunction> sold = market.terms().function();
        if (sold.isPresent()) {
            return of(MarketFunction.parse(
                    market.await(market.client().getBlob(sold.get().description(), MarketFunction.MAX_BYTES))));
        }
        return ModelDefinition.of(market.project().terms().recipe()) instanceof ModelManifest manifest
                ? scaled(manifest)
                : SellerPolicy.BASE_PRICE;
    }

    /** Gas already follows the work, so a program costs the base price. */
    private static Amount of(MarketFunction function) {
        return function instanceof MarketFunction.Model model ? scaled(model.manifest()) : SellerPolicy.BASE_PRICE;
    }

    /** A market from before rules version 6 keeps the price for which its tabs were funded. */
    private static boolean followsModel(MarketTerms terms) {
        return terms.economy().isPresent();
    }

    private static Amount scaled(ModelManifest model) {
        double work;
        try {
            work = UnitWork.relative(model);
        } catch (TrainingException unknownModel) {
            // A buyer that does not check answers may lack the model's family. A seller then fails to load it.
            return SellerPolicy.BASE_PRICE;
        }
        long tenths =
                BigDecimal.valueOf(Math.max(1, work) * TENTHS).round(DIGITS).longValue();
        return SellerPolicy.BASE_PRICE.share(tenths, TENTHS);
    }
}
