package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.chain.ChainConnection;
import computer.autonet.adapter.chain.RpcFailures;
import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.engine.awareness.ChainHead;
import computer.autonet.service.work.Console;
import computer.autonet.support.UserError;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** NODE-12: the chain that a node's settings name, for people and for Prometheus. */
public final class WatchedChain {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private WatchedChain() {}

    /** Absent if the settings name none. */
    public static Optional<ChainHead> start(Config config, Metrics metrics, Console console) {
        String rpc = config.getString("autonet.chain.rpc");
        if (rpc.isEmpty()) {
            return Optional.empty();
        }
        URI url = address(rpc);
        long id = config.getLong("autonet.chain.id");
        OptionalLong expected = id == 0 ? OptionalLong.empty() : OptionalLong.of(id);
        var head = new ChainHead(
                () -> ChainConnection.open(url, expected, TIMEOUT), INTERVAL, sight -> tell(console, url, sight));
        metrics.gauge(
                "autonet.chain.block", "Newest block seen", () -> head.sight().block());
        metrics.gauge(
                "autonet.chain.answers",
                "1 while the chain answers",
                () -> head.sight().chainId() > 0 && head.sight().trouble().isEmpty() ? 1 : 0);
        return Optional.of(head);
    }

    private static URI address(String rpc) {
        try {
            URI url = URI.create(rpc);
            if (url.getHost() != null && String.valueOf(url.getScheme()).startsWith("http")) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Refused below.
        }
        throw new UserError(
                "CONFIG_INVALID",
                "autonet.chain.rpc is not an HTTP address",
                "write an address such as http://127.0.0.1:8545");
    }

    private static void tell(Console console, URI url, ChainHead.Sight sight) {
        if (sight.trouble().isPresent()) {
            String why = sight.trouble().get();
            console.say(
                    "trouble",
                    "the chain does not answer: " + why,
                    event -> event.with("chain", RpcFailures.redacted(url)).with("what", why));
        } else {
            console.say(
                    "chain",
                    sight.chainId() + " is at block " + sight.block(),
                    event -> event.with("chain", sight.chainId()).with("block", sight.block()));
        }
    }
}
