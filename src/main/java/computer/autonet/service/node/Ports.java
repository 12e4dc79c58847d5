package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.service.settings.Setting;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * The addresses at which a node will listen. They are tried before anything starts, because a node that failed later would
 * already have joined its cluster (NODE-08).
 */
final class Ports {
    private static final int MOST = 65_535;

    /** A port that opens nothing (NODE-10). */
    private static final int NONE = -1;

    private static final String OPERATOR_HOST = "127.0.0.1";

    private Ports() {}

    private record Place(String topic, String host, int port) {
        String key() {
            return "autonet." + topic + ".port";
        }

        /** The same key in the three places where it can be set. */
        String remedy(String key) {
            return key + ", --" + key.substring("autonet.".length()).replace('.', '-') + " or " + Setting.variable(key);
        }
    }

    /**
     * Tries all of them.
     *
     * @throws UserError if one is out of range, taken, or not of this machine
     */
    static void check(Config config) {
        List<Place> places = List.of(
                place(config, "cluster", config.getString("autonet.cluster.host")),
                place(config, "gateway", config.getString("autonet.gateway.host")),
                place(config, "http", config.getString("autonet.http.host")),
                place(config, "operator", OPERATOR_HOST),
                place(config, "metrics", config.getString("autonet.metrics.host")));
        for (Place place : places) {
            boolean closable = !place.topic().equals("cluster");
            int least = closable ? NONE : 0;
            if (place.port() < least || place.port() > MOST) {
                String origin = config.getValue(place.key()).origin().description();
                throw new UserError(
                        origin.startsWith("flag ") ? "FLAG_INVALID" : "CONFIG_INVALID",
                        place.key() + " is " + place.port() + " (" + origin + ")",
                        "give a port from 1 to " + MOST + ", 0 for any free one"
                                + (closable ? ", or -1 for none" : ""));
            }
        }
        List<ServerSocket> open = new ArrayList<>();
        try {
            for (Place place : places) {
                if (place.port() != NONE) {
                    open.add(listen(place));
                }
            }
        } finally {
            open.forEach(Ports::close);
        }
    }

    private static Place place(Config config, String topic, String host) {
        return new Place(topic, host, config.getInt("autonet." + topic + ".port"));
    }

    private static ServerSocket listen(Place place) {
        try {
            var socket = new ServerSocket();
            try {
                socket.bind(new InetSocketAddress(InetAddress.getByName(place.host()), place.port()));
                return socket;
            } catch (IOException e) {
                close(socket);
                throw e;
            }
        } catch (UnknownHostException e) {
            throw notHere(place, e);
        } catch (BindException e) {
            throw refused(place, e);
        } catch (IOException e) {
            throw notHere(place, e);
        }
    }

    private static UserError refused(Place place, BindException cause) {
        if (String.valueOf(cause.getMessage()).contains("Permission denied")) {
            return new UserError(
                    "PORT_FORBIDDEN",
                    "the " + place.topic() + " may not listen at " + place.host() + ":" + place.port(),
                    "choose a port above 1023 with " + place.remedy(place.key()),
                    cause);
        }
        // With a port that anybody may choose only the address can be at fault.
        return place.port() == 0 || !isTaken(place) ? notHere(place, cause) : taken(place, cause);
    }

    /** Whether the address is one of this machine's, so that its port must be what another has. */
    private static boolean isTaken(Place place) {
        try (var any = new ServerSocket()) {
            any.bind(new InetSocketAddress(InetAddress.getByName(place.host()), 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static UserError notHere(Place place, IOException cause) {
        return new UserError(
                "HOST_UNUSABLE",
                "the " + place.topic() + " cannot listen at " + place.host()
                        + ", which is not an address of this machine",
                "correct " + place.remedy("autonet." + place.topic() + ".host"),
                cause);
    }

    /**
     * NODE-08: why a server did not begin to listen although its address was tried. Another program may have been faster; but only
     * the operating system's refusal shows that.
     */
    static RuntimeException failed(String topic, String host, int port, Throwable failure) {
        Throwable innermost = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException refusal) {
                return refused(new Place(topic, host, port), refusal);
            }
            innermost = cause;
        }
        return CliException.ours(
                "LISTEN_FAILED",
                "the " + topic + " did not begin to listen at " + host + ":" + port + " ("
                        + innermost.toString().lines().findFirst().orElse("") + ")",
                "start the node again; if that does not help, read its node.log");
    }

    private static UserError taken(Place place, BindException cause) {
        return new UserError(
                "PORT_IN_USE",
                "the " + place.topic() + " cannot listen at " + place.host() + ":" + place.port()
                        + ", which is already in use",
                "choose another port, or 0 for any free one, with " + place.remedy(place.key()),
                cause);
    }

    private static void close(ServerSocket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException("cannot close the probe socket", e);
        }
    }
}
