package computer.autonet.service.practice;

import computer.autonet.base.HostPort;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The nodes of a practice network and their loopback ports. Each node has a block of ten ports, so that one number moves them all.
 *
 * @param firstPort the first node's gateway
 */
public record PracticeLayout(List<String> nodes, int firstPort) {
    public static final int DEFAULT_PORT = 9090;

    /** Each node is a JVM on this machine. */
    private static final int MAX_NODES = 9;

    private static final int BLOCK = 10;
    private static final int MAX_PORT = 65_535;
    private static final int DATABASE_OFFSET = 5;
    private static final String LOOPBACK = "127.0.0.1";

    /** Free ports are searched below those that systems give to outgoing connections, so that they are free at the next start too. */
    private static final int SEARCH_FROM = 10_000;

    private static final int SEARCH_BLOCKS = 990;
    private static final int SEARCH_TRIES = 50;

    /** What a node listens for. */
    public enum Listener {
        GATEWAY(0),
        OPERATOR(1),
        METRICS(2),
        HTTP(3),
        CLUSTER(4);

        private final int offset;

        Listener(int offset) {
            this.offset = offset;
        }
    }

    /** @throws UserError if there are no nodes or too many, or their ports do not fit */
    public PracticeLayout {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty() || nodes.size() > MAX_NODES) {
            throw new UserError(
                    "FLAG_INVALID", "--nodes has " + nodes.size() + " names", "give 1 to " + MAX_NODES + " nodes");
        }
        int highest = MAX_PORT + 1 - BLOCK * nodes.size();
        if (firstPort < 1 || firstPort > highest) {
            throw new UserError(
                    "FLAG_INVALID", "--port " + firstPort, "give a port from 1 to " + highest + ", or 0 for free ones");
        }
    }

    /** These nodes at ports that are free now, unless nearly none is. */
    public static PracticeLayout atFreePorts(List<String> nodes) {
        for (int tries = 1; ; tries++) {
            var layout = new PracticeLayout(
                    nodes, SEARCH_FROM + BLOCK * ThreadLocalRandom.current().nextInt(SEARCH_BLOCKS));
            if (tries == SEARCH_TRIES || layout.unusablePort().isEmpty()) {
                return layout;
            }
        }
    }

    /** Several nodes share a Cassandra database, and one has its embedded journal. */
    public boolean isCluster() {
        return nodes.size() > 1;
    }

    public HostPort address(String node, Listener listener) {
        return new HostPort(LOOPBACK, firstPort + BLOCK * nodes.indexOf(node) + listener.offset);
    }

    /** That address of every node. */
    public List<HostPort> addresses(Listener listener) {
        return nodes.stream().map(node -> address(node, listener)).toList();
    }

    HostPort database() {
        return new HostPort(LOOPBACK, firstPort + DATABASE_OFFSET);
    }

    /** @throws UserError if one of the ports is in use or forbidden */
    public void requireFreePorts() {
        Optional<UserError> problem = unusablePort();
        if (problem.isPresent()) {
            throw problem.get();
        }
    }

    private Optional<UserError> unusablePort() {
        List<HostPort> needed = new ArrayList<>();
        for (Listener listener : Listener.values()) {
            needed.addAll(addresses(listener));
        }
        if (isCluster()) {
            needed.add(database());
        }
        for (HostPort address : needed) {
            try (var probe = new ServerSocket()) {
                probe.bind(new InetSocketAddress(address.host(), address.port()));
            } catch (IOException e) {
                return Optional.of(refusal(address, e));
            }
        }
        return Optional.empty();
    }

    private static UserError refusal(HostPort address, IOException cause) {
        if (String.valueOf(cause.getMessage()).contains("Permission denied")) {
            return new UserError(
                    "PORT_FORBIDDEN", "you may not listen at " + address, "give a --port above 1023", cause);
        }
        return new UserError(
                "PORT_IN_USE",
                "the network needs " + address + ", which is already in use",
                "stop what listens there, or add --port 0 for free ports",
                cause);
    }
}
