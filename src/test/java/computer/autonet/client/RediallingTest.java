package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.testkit.Local;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** WORK-26. Linux shares out connections among the listeners of one port as a load balancer does, and one whose queue is full says nothing. */
@EnabledOnOs(OS.LINUX)
class RediallingTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();
    private static final int CLIENTS = 40;

    private final List<Closeable> open = new ArrayList<>();
    private final Redialling sockets = new Redialling(10, null);

    @AfterEach
    void close() throws IOException {
        for (Closeable one : open) {
            one.close();
        }
    }

    private void listen(int port, int queue) throws IOException {
        var listener = new ServerSocket();
        open.add(listener);
        listener.setOption(StandardSocketOptions.SO_REUSEPORT, true);
        listener.bind(new InetSocketAddress(HERE, port), queue);
    }

    /** A port whose only listener answers nobody any more. */
    private int silent() throws IOException {
        int port = Local.freePort();
        listen(port, 1);
        assertThatThrownBy(() -> {
                    for (int i = 0; i < CLIENTS; i++) {
                        open.add(sockets.createSocket(HERE, port));
                    }
                })
                .as("it gives up in the end")
                .isInstanceOf(SocketTimeoutException.class);
        return port;
    }

    @Test
    void everybodyGetsThroughWhileOneOfFiveNodesBehindAnAddressIsLost() throws IOException {
        int port = silent();
        for (int live = 0; live < 4; live++) {
            listen(port, CLIENTS);
        }
        for (int i = 0; i < CLIENTS; i++) {
            Socket socket = sockets.createSocket(HERE, port);
            open.add(socket);
            assertThat(socket.isConnected()).isTrue();
        }
    }

    @Test
    void aRefusalIsNoSilence() {
        assertThatThrownBy(() -> sockets.createSocket(HERE, Local.freePort())).isInstanceOf(ConnectException.class);
    }
}
