package computer.autonet.support.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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
    /** OkHttp reports this status only as text. */
    private static final Pattern REFUSED_TUNNEL = Pattern.compile("Unexpected response code for CONNECT: (\\d{3})");

    private final Egress egress;

    public EgressHttp(Egress egress) {
        this.egress = egress;
    }

    public OkHttpClient.Builder builder() {
        return new OkHttpClient.Builder()
                .sslSocketFactory(egress.tls().getSocketFactory(), egress.trust())
                .proxySelector(new Routes())
                .proxyAuthenticator((route, challenge) -> logIn(challenge))
                .addInterceptor(this::explainFailure)
                .addNetworkInterceptor(this::exchange);
    }

    public Optional<HttpProxy> proxyFor(HttpUrl url) throws ConnectionProblem {
        return egress.proxyFor(url.scheme(), url.host(), url.port());
    }

    /** OkHttp asks with a challenge of its own before each CONNECT. A real one means that the proxy has refused. */
    private Request logIn(Response challenge) throws IOException {
        if (!"OkHttp-Preemptive".equals(challenge.header("Proxy-Authenticate"))
                || challenge.sentRequestAtMillis() >= 0) {
            HttpUrl url = challenge.request().url();
            throw proxyFor(url).orElseThrow().refusal(challenge.code(), url.host());
        }
        return withLogin(challenge.request());
    }

    private Request withLogin(Request request) throws ConnectionProblem {
        return proxyFor(request.url())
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

    private Response explainFailure(Interceptor.Chain chain) throws IOException {
        HttpUrl url = chain.request().url();
        Optional<HttpProxy> proxy = proxyFor(url);
        try {
            return chain.proceed(chain.request());
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } catch (IOException e) {
            Optional<ConnectionProblem> problem =
                    ConnectionProblem.behind(e).or(() -> proxy.flatMap(used -> blame(used, url, e)));
            throw problem.isPresent() ? problem.get() : e;
        }
    }

    private static Optional<ConnectionProblem> blame(HttpProxy proxy, HttpUrl url, IOException failure) {
        String text = String.valueOf(failure.getMessage());
        Matcher refused = REFUSED_TUNNEL.matcher(text);
        if (refused.matches()) {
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
                return List.of(proxyFor(url)
                        .map(HttpProxy::address)
                        .map(at -> new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(at.host(), at.port())))
                        .orElseGet(() -> HttpProxy.javaRoute(target)));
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
