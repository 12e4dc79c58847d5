package computer.autonet.service.serve;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.base.HostPort;
import computer.autonet.gateway.http.PromptRequests;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.ProgramDefaults;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URL;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.apache.pekko.Done;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.KillSwitches;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.SharedKillSwitch;
import org.apache.pekko.stream.TLSProtocol.SendBytes;
import org.apache.pekko.stream.TLSProtocol.SessionBytes;
import org.apache.pekko.stream.TLSProtocol.SslTlsInbound;
import org.apache.pekko.stream.TLSProtocol.SslTlsOutbound;
import org.apache.pekko.stream.javadsl.Flow;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Tcp;
import org.apache.pekko.util.ByteString;
import org.slf4j.LoggerFactory;

/** The listening server. It handles TCP connections itself, because Pekko HTTP does not tell a handler that its client has gone. */
public final class ModelServer implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 1_024;

    /** How long a client may take to send its next request, or leave a response unread. */
    private static final Duration CLIENT_TIMEOUT = Duration.ofMinutes(1);

    /** How long a client may keep a connection open after the server has closed its side. */
    private static final Duration LINGER = Duration.ofSeconds(10);

    private static final String CONFIG = """
            pekko {
              daemonic = on
              loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
              loglevel = ERROR
              # No message is serialized.
              library-extensions = []
              stdout-loglevel = OFF
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
              http.server {
                server-header = ""
                request-timeout = infinite
                idle-timeout = infinite
                # The socket is read until the client closes it, even after its last request.
                linger-timeout = infinite
                parsing.max-content-length = infinite
                parsing.ignore-illegal-header-for = [authorization]
              }
            }
            """;

    /**
     * Hides the defaults of the modules that only a node uses, and the jars' manifests. Pekko would parse all of both at each start, the
     * manifests only to compare its modules' versions.
     */
    private static final class HttpModules extends ClassLoader {
        private static final Pattern OTHER_JAR = Pattern.compile(
                "/(java-driver-|pekko-(?!(actor|stream|http|http-core)_))[^/]*\\.jar!/reference\\.conf$");

        HttpModules() {
            super(ModelServer.class.getClassLoader());
        }

        @Override
        public Enumeration<URL> getResources(String name) throws IOException {
            if (name.equals(JarFile.MANIFEST_NAME)) {
                return Collections.emptyEnumeration();
            }
            List<URL> found = Collections.list(super.getResources(name));
            found.removeIf(url -> OTHER_JAR.matcher(url.toString()).find());
            return Collections.enumeration(found);
        }
    }

    /** What a server answers with. */
    public record Content(List<ServedModel> models, Optional<StoredRoutes> stored) {}

    private final ActorSystem system;
    private final Content content;
    private final RequestQueue queue;
    private final ApiRoutes routes;
    private final InetSocketAddress address;
    private volatile Runnable afterClose = () -> {};

    /** Starts to listen. Closing the server closes the models. */
    public ModelServer(InetSocketAddress requested, List<ServedModel> models, ApiAccess access, RequestQueue queue) {
        this(newSystem(), requested, new Content(models, Optional.empty()), access, queue);
    }

    /** The same, and prepares the HTTP stack while this thread loads the models: both take seconds. */
    public static ModelServer start(
            InetSocketAddress requested, Supplier<Content> loader, ApiAccess access, RequestQueue queue) {
        // SLF4J prints warnings if one thread logs while another initializes it.
        LoggerFactory.getILoggerFactory();
        CompletableFuture<ActorSystem> system = CompletableFuture.supplyAsync(
                ModelServer::newSystem,
                task -> DaemonThreads.named("autonet-http-start")
                        .newThread(task)
                        .start());
        Content content;
        try {
            content = loader.get();
        } catch (RuntimeException e) {
            var unused = system.thenAccept(ActorSystem::terminate);
            throw e;
        }
        return new ModelServer(system.join(), requested, content, access, queue);
    }

    /** Also loads what the first connection would wait for. */
    private static ActorSystem newSystem() {
        ActorSystem system = ActorSystem.create("serve", config(), new HttpModules());
        Tcp.get(system);
        Http.get(system).serverLayer();
        return system;
    }

    private ModelServer(
            ActorSystem system, InetSocketAddress requested, Content content, ApiAccess access, RequestQueue queue) {
        this.system = system;
        this.content = content;
        this.queue = queue;
        this.routes = new ApiRoutes(content, access, queue, Materializer.matFromSystem(system));
        try {
            this.address = Tcp.get(system)
                    .bind(
                            requested.getAddress().getHostAddress(),
                            requested.getPort(),
                            MAX_CONNECTIONS,
                            List.of(),
                            true,
                            Optional.empty())
                    .mapAsyncUnordered(MAX_CONNECTIONS, this::serve)
                    .to(Sink.ignore())
                    .run(system)
                    .toCompletableFuture()
                    .join()
                    .localAddress();
        } catch (CompletionException e) {
            close();
            throw new UserError(
                    "LISTEN_FAILED",
                    "the server cannot listen on port " + requested.getPort(),
                    "choose another --port",
                    e);
        }
    }

    /** The first connection loads the HTTP classes, and Pekko resets it if that outlasts a startup timeout (NODE-18). */
    static Config config() {
        return ConfigFactory.parseString(CONFIG)
                .withFallback(ConfigFactory.parseResources(ProgramDefaults.resource("startup-timeouts.conf")));
    }

    /** Completes when the client has gone. */
    private CompletionStage<Done> serve(Tcp.IncomingConnection connection) {
        var disconnected = new CompletableFuture<Done>();
        SharedKillSwitch abort = KillSwitches.shared("connection");
        var socket = Flow.<ByteString>create()
                .backpressureTimeout(CLIENT_TIMEOUT)
                .watchTermination((none, written) -> written.whenComplete(
                        (done, failure) -> CompletableFuture.delayedExecutor(LINGER.toSeconds(), TimeUnit.SECONDS)
                                .execute(abort::shutdown)))
                .via(connection.flow())
                .via(abort.flow())
                .watchTermination(
                        (none, read) -> read.whenComplete((done, failure) -> disconnected.complete(Done.getInstance())))
                // Reads ahead, so that the end of the stream is seen while a request is in progress.
                .buffer(1, OverflowStrategy.backpressure());
        var handler = Flow.<HttpRequest>create()
                .via(new PromptRequests(CLIENT_TIMEOUT))
                .mapAsync(1, request -> routes.answer(request, disconnected::isDone));
        // TLSPlacebo would load the JDK's TLS classes and certificates, for a session that nothing reads.
        Flow<SslTlsOutbound, SslTlsInbound, ?> plaintext = Flow.<SslTlsOutbound>create()
                .collectType(SendBytes.class)
                .map(SendBytes::bytes)
                .via(socket)
                .map(bytes -> new SessionBytes(null, bytes));
        Http.get(system).serverLayer().join(plaintext).join(handler).run(system);
        return disconnected;
    }

    /** The base URL for OpenAI's clients. */
    public String url() {
        return "http://" + new HostPort(address.getAddress().getHostAddress(), address.getPort()) + "/v1";
    }

    /** Sets what {@link #close} releases last. */
    public void afterClose(Runnable action) {
        afterClose = action;
    }

    public void awaitTermination() {
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    public void close() {
        system.terminate();
        awaitTermination();
        // A tokenizer's native memory must not be freed under a running request.
        boolean stopped = content.stored.map(StoredRoutes::stop).orElse(true);
        if (queue.shutdown() && stopped) {
            content.models.forEach(ServedModel::close);
        }
        afterClose.run();
    }
}
