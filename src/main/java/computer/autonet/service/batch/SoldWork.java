package computer.autonet.service.batch;

import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.market.SoldFunction;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a job buys.
 *
 * @param function empty for a round of the project that the order's market sells
 * @param published whether the function's files come from the network
 * @param local opens the same function on this machine, for checks
 */
public record SoldWork(
        Optional<LocalFunction> function,
        boolean published,
        int round,
        PieceFormat format,
        Supplier<MarketModel> local) {
    public static SoldWork function(LocalFunction function, PieceFormat format, Supplier<MarketModel> local) {
        return new SoldWork(Optional.of(function), false, SoldFunction.ROUND, format, local);
    }

    Optional<SoldFunction> sold() {
        return function.map(LocalFunction::function)
                .map(each -> SoldFunction.of(
                        each.id(), each.blobs().stream().map(BlobRef::id).toList()));
    }
}
