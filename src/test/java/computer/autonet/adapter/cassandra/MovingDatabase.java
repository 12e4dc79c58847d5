package computer.autonet.adapter.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import com.typesafe.config.Config;
import computer.autonet.service.settings.Settings;
import computer.autonet.testkit.Patience;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.apache.pekko.stream.connectors.cassandra.DriverConfigLoaderFromConfig;

/** A client whose database moves between loopback addresses under one name. Needs its own JVM, for its own hosts file. */
final class MovingDatabase {
    private MovingDatabase() {}

    /** @param arguments the hosts file that this JVM was started with, and the database's port */
    public static void main(String... arguments) throws IOException {
        Security.setProperty("networkaddress.cache.ttl", "0");
        Path hosts = Path.of(arguments[0]);
        int port = Integer.parseInt(arguments[1]);
        List<Closeable> relay = relay(hosts, "127.0.0.2", port);
        Config config = Settings.load(
                null,
                Map.of("journal", "cassandra", "cassandra.contact-points", List.of("database.test:" + port)),
                Map.of());
        try (CqlSession cql = CqlSession.builder()
                .withConfigLoader(DriverConfigLoaderFromConfig.fromConfig(config.getConfig("datastax-java-driver")))
                .build()) {
            for (String address : List.of("127.0.0.3", "127.0.0.4")) {
                for (Closeable socket : relay) {
                    socket.close();
                }
                relay = relay(hosts, address, port);
                Patience.await("the database answers at " + address, 60, () -> answers(cql));
                System.out.println("found " + address);
            }
        }
    }

    private static boolean answers(CqlSession cql) {
        try {
            return cql.execute("SELECT key FROM system.local").one() != null;
        } catch (DriverException notYet) {
            return false;
        }
    }

    /** Forwards from that address to the database, and returns the sockets as they are opened. */
    private static List<Closeable> relay(Path hosts, String address, int port) throws IOException {
        Files.writeString(hosts, address + " database.test\n");
        var server = new ServerSocket();
        server.bind(new InetSocketAddress(address, port));
        List<Closeable> sockets = new CopyOnWriteArrayList<>(List.of(server));
        inBackground(() -> {
            while (true) {
                Socket client = server.accept();
                var database = new Socket(InetAddress.getLoopbackAddress(), port);
                sockets.addAll(List.of(client, database));
                inBackground(() -> client.getInputStream().transferTo(database.getOutputStream()));
                inBackground(() -> database.getInputStream().transferTo(client.getOutputStream()));
            }
        });
        return sockets;
    }

    /** The work ends when its socket is closed. */
    private static void inBackground(Callable<Long> work) {
        var thread = new Thread(new FutureTask<>(work));
        thread.setDaemon(true);
        thread.start();
    }
}
