package computer.autonet.service.serve;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.port.market.PieceRows;
import computer.autonet.service.proof.RowReceipt;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One request to a model whose answers are bought.
 *
 * @param splitsText whether the endpoint needs the text of each token
 * @param receipts gets the receipt of each purchase that the answer uses
 */
record BuyingRequest(BooleanSupplier cancelled, boolean splitsText, Consumer<RowReceipt> receipts) {
    /** For a model that is only described, or asked outside a server. */
    static final BuyingRequest DETACHED = new BuyingRequest(() -> false, false, receipt -> {});

    /** Buys with the errors of the API. */
    RowSeller.Sold buy(Function<BooleanSupplier, RowSeller.Sold> purchase) {
        try {
            return purchase.apply(cancelled);
        } catch (CancellationException e) {
            throw ApiError.disconnected();
        } catch (UnreachableException e) {
            throw new ApiError(
                    502, "outcome_unknown", null, "the gateway does not answer; the request may have been charged");
        } catch (RefusedException e) {
            throw ApiError.bought(e.code(), e.detail(), e.remedy());
        } catch (CodedException e) {
            throw ApiError.bought(e.code(), e.problem(), e.remedy());
        }
    }

    /** The outputs of a purchase that the answer uses. */
    List<Bytes> use(RowSeller.Sold sold) {
        sold.receipt().ifPresent(receipts);
        return sold.outputs();
    }

    /** The same for outputs that are numbers. */
    float[][] numbers(Function<BooleanSupplier, RowSeller.Sold> purchase) {
        return use(buy(purchase)).stream()
                .map(output -> PieceRows.floats(output).orElseThrow())
                .toArray(float[][]::new);
    }
}
