package computer.autonet.gateway;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.grpc.Status;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.apache.pekko.http.javadsl.ConnectionContext;
import org.apache.pekko.http.javadsl.ServerBuilder;
import org.apache.pekko.http.javadsl.model.AttributeKeys;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.RemoteAddress;
import org.apache.pekko.http.javadsl.settings.ServerSettings;

/** The TLS settings and per-caller limits of a public endpoint. */
public final class TransportSettings {
    private static final String THROTTLE = "pekko.http.server.http2.frame-type-throttle";
    private static final int MIN_RESETS_PER_SECOND = 1_000;

    /** Keeps the burst within an int. */
    private static final int MAX_RESETS_PER_SECOND = 1_000_000;

    private static final int RESET_BURST_SECONDS = 10;

    private final Optional<? extends Supplier<SSLContext>> tls;
    private final boolean asksCallers;
    /** Over several edges they are counted together. */
    private final RateLimiter<List<Byte>> addresses;

    private volatile Runnable observer = () -> {};

    /**
     * @param tls asked for each new connection, so that a certificate can be replaced (GATE-24); none for open connections
     * @param requestsPerSecond of each address (GATE-25); 0 for any number
     */
    public TransportSettings(Optional<? extends Supplier<SSLContext>> tls, int requestsPerSecond) {
        this(tls, false, requestsPerSecond);
    }

    /** @param asksCallers whether only those are served whose certificate the context trusts (GATE-26) */
    public TransportSettings(Optional<? extends Supplier<SSLContext>> tls, boolean asksCallers, int requestsPerSecond) {
        this(tls, asksCallers, requestsPerSecond, System::nanoTime);
    }

    TransportSettings(
            Optional<? extends Supplier<SSLContext>> tls,
            boolean asksCallers,
            int requestsPerSecond,
            LongSupplier nanoTime) {
        this.tls = tls;
        this.asksCallers = asksCallers;
        this.addresses = new RateLimiter<>(requestsPerSecond, nanoTime);
    }

    /** Without TLS or limits. */
    public static TransportSettings open() {
        return new TransportSettings(Optional.empty(), 0);
    }

    /**
     * A server's settings, with a limit on the HTTP/2 resets of each connection (GATE-25, CVE-2023-44487) unless the operator has
     * configured one. Pekko closes a connection that exceeds the limit, and its default of 100 is less than the 256 calls that can be
     * open. This limit lets a caller cancel as many requests as its address may send.
     */
    public ServerSettings serverSettings(Config config) {
        if (!config.getStringList(THROTTLE + ".frame-types").isEmpty()) {
            return ServerSettings.create(config);
        }
        int perSecond = Math.max(MIN_RESETS_PER_SECOND, Math.min(addresses.perSecond(), MAX_RESETS_PER_SECOND));
        Config throttle = ConfigFactory.parseString("frame-types = [reset], interval = 1s, cost = " + perSecond
                + ", burst = " + perSecond * RESET_BURST_SECONDS);
        return ServerSettings.create(throttle.atPath(THROTTLE).withFallback(config));
    }

    public ServerBuilder secured(ServerBuilder server) {
        return tls.map(context -> server.enableHttps(ConnectionContext.httpsServer(() -> engine(context.get()))))
                .orElse(server);
    }

    private SSLEngine engine(SSLContext context) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(asksCallers);
        return engine;
    }

    /** @param observer called for each request that the limit of its address refuses */
    public void observeRefusals(Runnable observer) {
        this.observer = observer;
    }

    /** GATE-25: why this request is not answered, if its address has sent too many. */
    public Optional<Problem> refusal(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .flatMap(this::refusal);
    }

    Optional<Problem> refusal(InetAddress from) {
        if (from.isLoopbackAddress() || addresses.take(caller(from))) {
            return Optional.empty();
        }
        observer.run();
        return Optional.of(Problem.of(
                Status.Code.RESOURCE_EXHAUSTED,
                Problem.TOO_MANY_REQUESTS,
                from.getHostAddress() + " sends more than " + addresses.perSecond() + " requests a second",
                "send fewer, or ask the node's operator to raise the limit"
                        + " (autonet.gateway.requests-per-address)"));
    }

    /** Who has one address of IPv6 has 2^64 of them. */
    private static List<Byte> caller(InetAddress from) {
        byte[] bytes = from.getAddress();
        var known = new Byte[from instanceof Inet6Address ? 8 : bytes.length];
        Arrays.setAll(known, i -> bytes[i]);
        return List.of(known);
    }
}
