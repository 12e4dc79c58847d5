package computer.autonet.service.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.typesafe.config.ConfigFactory;
import computer.autonet.client.Freshness;
import computer.autonet.gateway.http.LocalEdge;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.support.ProgramDefaults;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.Materializer;
import org.slf4j.LoggerFactory;

/** Serves the console's pages on loopback, over a client's connection. */
public final class ConsoleServer implements AutoCloseable {
    private static final String CONFIG = """
            pekko {
              daemonic = on
              fail-mixed-versions = off
              loglevel = OFF
              stdout-loglevel = OFF
              coordinated-shutdown.run-by-jvm-shutdown-hook = off
            }
            """;

    private final ActorSystem<Void> system;
    private final String link;

    /**
     * @param sessions gives the current connection
     * @param actions answers the browser that opened the link, in JSON; it may block
     */
    public ConsoleServer(int port, Supplier<Session> sessions, BiFunction<String, JsonNode, String> actions) {
        Session first = sessions.get();
        Genesis genesis = first.await(first.client().genesis());
        // SLF4J prints warnings if one thread logs while another initializes it.
        LoggerFactory.getILoggerFactory();
        system = ActorSystem.create(
                Behaviors.empty(),
                "console",
                ConfigFactory.parseString(CONFIG)
                        .withFallback(ConfigFactory.parseResources(ProgramDefaults.resource("startup-timeouts.conf")))
                        .withFallback(ConfigFactory.defaultReference()));
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        // Pages follow the checkpoints instead of waiting for the next one.
        var reads = new ProvedPageReads(
                () -> sessions.get().client().at(Freshness.RECENT), genesis, Materializer.matFromSystem(system));
        var edge = new LocalEdge(
                system,
                reads,
                (name, fields) -> ConsoleProblems.explained(
                        CompletableFuture.supplyAsync(() -> actions.apply(name, fields), blocking)));
        try {
            link = edge.bind(port).toCompletableFuture().join();
        } catch (CompletionException e) {
            close();
            throw new UserError("PORT_IN_USE", "port " + port + " cannot be opened", "choose another with --port", e);
        }
    }

    /** Gives one browser access. */
    public String link() {
        return link;
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
