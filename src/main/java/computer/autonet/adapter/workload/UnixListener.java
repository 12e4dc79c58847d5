package computer.autonet.adapter.workload;

import computer.autonet.support.DaemonThreads;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Accepts a workload's connections on a fixed number of threads. The provider listens and the workload connects: a workload that
 * created the socket could replace it with a link to any socket of the host.
 */
final class UnixListener implements AutoCloseable {
    /** Takes over a connection. The listener closes it only if this throws. */
    interface Handler {
        void take(SocketChannel connection) throws IOException, InterruptedException;
    }

    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final List<Thread> threads = new ArrayList<>();

    UnixListener(Path socket, int threadCount, Handler handler) throws IOException {
        try {
            server.bind(UnixDomainSocketAddress.of(socket));
        } catch (IOException e) {
            server.close();
            throw e;
        }
        for (int i = 0; i < threadCount; i++) {
            threads.add(daemon(() -> accept(handler)));
        }
    }

    static Thread daemon(Runnable work) {
        return DaemonThreads.start("autonet-workload", work);
    }

    private void accept(Handler handler) {
        try {
            while (server.isOpen()) {
                SocketChannel connection = server.accept();
                try {
                    handler.take(connection);
                } catch (IOException | InterruptedException e) {
                    closeQuietly(connection);
                }
            }
        } catch (IOException closed) {
            closeQuietly(server);
        }
    }

    static void closeQuietly(Closeable channel) {
        try {
            channel.close();
        } catch (IOException ignored) {
            // The descriptor is released even if closing reports an error.
        }
    }

    @Override
    public void close() {
        closeQuietly(server);
        threads.forEach(Thread::interrupt);
    }
}
