package computer.autonet.support.net;

import computer.autonet.base.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;

/**
 * Builds HTTP clients that follow {@link Egress}, and throw a {@link ConnectionProblem} where one applies. They use OkHttp, because
 * the JDK's clients send a password for a tunnel only if a system property was set before their first use.
 */
public final class EgressHttp {
    /** OkHttp and the JDK report this status only as text. */
    private static final Pattern REFUSED_TUNNEL =
            Pattern.compile("(?:Unexpected response code for CONNECT:|Unable to tunnel .*?HTTP/\\S+) +(\\d{3})");

    private final Egress egress;

    /** The configured proxies that have asked for a Basic login. Only they get the password (NET-01). */
    private final Set<HostPort> askedForBasic = ConcurrentHashMap.newKeySet();

    public EgressHttp(Egress egress) {
        this.egress = egress;
    }

    public OkHttpClient.Builder builder() {
        return new OkHttpClient.Builder()
                .sslSocketFactory(egress.tls().getSocketFactory(), egress.trust())
                .proxySelector(new Routes())
                .proxyAuthenticator((route, challenge) -> logIn(challenge))
                .addInterceptor(this::repeatWithLogin)
                .addInterceptor(this::explainFailure)
                .addNetworkInterceptor(this::exchange);
    }

    Optional<HttpProxy> proxyFor(HttpUrl url) throws ConnectionProblem {
        return egress.proxyFor(url.scheme(), url.host(), url.port());
    }

    /**
     * OkHttp asks with a challenge of its own before each CONNECT. A real one ends the attempt, because OkHttp would answer it on a
     * connection that many proxies close without notice.
     */
    private Request logIn(Response challenge) throws IOException {
        if (!"OkHttp-Preemptive".equals(challenge.header("Proxy-Authenticate"))
                || challenge.sentRequestAtMillis() >= 0) {
            HttpProxy proxy = proxyFor(challenge.request().url()).orElseThrow();
            var offered = ProxyChallenge.of(challenge.headers("Proxy-Authenticate"));
            if (offered.allowsBasic() && proxy.authorization().isPresent()) {
                askedForBasic.add(proxy.address());
            }
            throw proxy.refusal(offered);
        }
        return withLogin(challenge.request());
    }

    private Request withLogin(Request request) throws ConnectionProblem {
        return proxyFor(request.url())
                .filter(proxy -> askedForBasic.contains(proxy.address()))
                .flatMap(HttpProxy::authorization)
                .map(value -> request.newBuilder()
                        .header("Proxy-Authorization", value)
                        .build())
                .orElse(request);
    }

    private Response exchange(Interceptor.Chain chain) throws IOException {
        // Inside a tunnel, or without a proxy, the login would reach the server.
        boolean readByProxy = !chain.request().isHttps()
                && Objects.requireNonNull(chain.connection()).route().proxy().type() == Proxy.Type.HTTP;
        Response response = chain.proceed(readByProxy ? withLogin(chain.request()) : chain.request());
        // OkHttp parses this header as an int, and crashes on a larger number.
        return String.valueOf(response.header("Retry-After")).matches("\\d{10,}")
                ? response.newBuilder().header("Retry-After", "999999999").build()
                : response;
    }

    /** A rejected login is not repeated, because that can lock the account. */
    private Response repeatWithLogin(Interceptor.Chain chain) throws IOException {
        while (true) {
            int known = askedForBasic.size();
            try {
                return chain.proceed(chain.request());
            } catch (ConnectionProblem e) {
                if (e.reason() != ConnectionProblem.Reason.PROXY_REFUSED || askedForBasic.size() == known) {
                    throw e;
                }
            }
        }
    }

    private Response explainFailure(Interceptor.Chain chain) throws IOException {
        HttpUrl url = chain.request().url();
        Optional<HttpProxy> proxy = proxyFor(url);
        try {
            return chain.proceed(chain.request());
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (IOException e) {
            throw explain(e, url, proxy);
        }
    }

    /** The failure as a {@link ConnectionProblem}, if it is one. */
    static IOException explain(IOException failure, HttpUrl url, Optional<HttpProxy> proxy) {
        Optional<ConnectionProblem> problem =
                ConnectionProblem.behind(failure).or(() -> proxy.flatMap(used -> blame(used, url, failure)));
        return problem.isPresent() ? problem.get() : failure;
    }

    private static Optional<ConnectionProblem> blame(HttpProxy proxy, HttpUrl url, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        Matcher refused = REFUSED_TUNNEL.matcher(text);
        if (refused.lookingAt()) {
            return Optional.of(proxy.refusal(Integer.parseInt(refused.group(1)), url.host() + ":" + url.port()));
        }
        boolean unreachable = failure instanceof ConnectException
                || failure instanceof UnknownHostException
                || failure instanceof NoRouteToHostException
                || text.equalsIgnoreCase("connect timed out");
        return unreachable ? Optional.of(proxy.unreachable(failure)) : Optional.empty();
    }

    private final class Routes extends ProxySelector {
        @Override
        public List<Proxy> select(URI target) {
            HttpUrl url = HttpUrl.get(target.toString());
            if (egress.isExempt(url.host(), url.port())) {
                return List.of(Proxy.NO_PROXY);
            }
            try {
                return List.of(proxyFor(url).map(HttpProxy::route).orElseGet(() -> HttpProxy.javaRoute(target)));
            } catch (ConnectionProblem e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
            // There is no other route to try.
        }
    }
}
