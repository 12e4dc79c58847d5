package computer.autonet.cli.node;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.service.work.AutoMarkets;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CourtChoice;
import computer.autonet.terminal.GatewayAddress;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags with which {@code worker --auto} sells computation. */
final class SellerOptions {
    @Option(
            names = "--court",
            paramLabel = "ID",
            description =
                    "With --auto: serve this court's markets and judge their disputes. A full id, or none (default: the profile's).")
    @Nullable
    String court;

    @Option(
            names = "--min-price",
            paramLabel = "ATN",
            defaultValue = SellerPolicy.AUTO_PRICE,
            description =
                    "With --auto: your price for one row, token or million gas, whatever the model (default: ${DEFAULT-VALUE}, which is 0.00001, and more for larger models).")
    String minPrice = SellerPolicy.AUTO_PRICE;

    /** @param selective whether the worker takes only approved projects, and so sells to strangers only if the flag says so */
    Optional<SellerPolicy> policy(GatewayAddress gateway, boolean selective) {
        Optional<ProcessId> named =
                court == null ? gateway.court().filter(saved -> !selective) : CourtChoice.trusted(court);
        if (named.isEmpty()
                && !Set.of(SellerPolicy.AUTO_PRICE, SellerPolicy.BASE_PRICE.toString())
                        .contains(minPrice)) {
            throw new UserError(
                    "FLAG_INVALID", "--min-price has no effect without a court", "add --court ID; see court list");
        }
        return AutoMarkets.policy(named, minPrice);
    }
}
