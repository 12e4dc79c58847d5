package computer.autonet.testkit;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Hands out loopback ports that no other test JVM gets, even while the server on one is stopped. A JVM reserves a block of
 * ports by listening on the block's first one until it ends.
 */
final class ReservedPorts {
    /** Below the range of outgoing connections, and of Kubernetes' node ports. */
    private static final int FIRST = 20_000;

    private static final int COUNT = 10_000;
    private static final int BLOCK = 100;

    /** Keeps the sockets from being collected. */
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

    /** Successive JVMs start at different blocks, away from connections that are still closing. */
    private static final int OFFSET = (int) (ProcessHandle.current().pid() * BLOCK % COUNT);

    private static int tried;

    private ReservedPorts() {}

    static synchronized int take() throws IOException {
        while (tried < COUNT) {
            int port = FIRST + (OFFSET + tried++) % COUNT;
            boolean startsBlock = port % BLOCK == 0;
            try {
                var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                if (!startsBlock) {
                    socket.close();
                    return port;
                }
                RESERVATIONS.add(socket);
            } catch (BindException taken) {
                if (startsBlock) {
                    tried += BLOCK - 1;
                }
            }
        }
        throw new IOException("no test port is left; this JVM has " + RESERVATIONS.size() + " blocks");
    }
}
