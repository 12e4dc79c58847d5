package computer.autonet.service.batch;

import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.PackedForm;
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
    /** A job waits 60 piece times for providers, so this gives them the time of a download at 20 Mbit/s. */
    private static final long PACKED_BYTES_PER_MILLI = 150_000;

    public static SoldWork function(LocalFunction function, PieceFormat format, Supplier<MarketModel> local) {
        return new SoldWork(Optional.of(function), false, SoldFunction.ROUND, format, local);
    }

    /** BATCH-15: grows with packed weights. The other functions keep the terms of their existing markets. */
    long modelMillis() {
        return function.map(LocalFunction::function)
                .filter(each -> each instanceof MarketFunction.Model model && PackedForm.isPacked(model.manifest()))
                .map(each -> each.mappedBytes() / PACKED_BYTES_PER_MILLI)
                .orElse(0L);
    }

    Optional<SoldFunction> sold() {
        return function.map(LocalFunction::function)
                .map(each -> SoldFunction.of(
                        each.id(), each.blobs().stream().map(BlobRef::id).toList()));
    }
}
