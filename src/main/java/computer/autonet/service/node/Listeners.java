package computer.autonet.service.node;

import computer.autonet.base.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

/** Finds out whether a server runs, without speaking its protocol. */
public final class Listeners {
    private static final int CONNECT_MILLIS = 2_000;

    private Listeners() {}

    /** Whether a TCP connection to this address is accepted within two seconds. */
    public static boolean accepts(HostPort address) {
        try (var probe = new Socket()) {
            probe.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
