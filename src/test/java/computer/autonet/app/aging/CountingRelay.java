package computer.autonet.app.aging;

import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** Forwards connections to a port on loopback, and counts the bytes of both directions. */
final class CountingRelay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("relay"));
    private final AtomicLong bytes = new AtomicLong();

    CountingRelay(int targetPort) throws IOException {
        var unused = threads.submit(() -> {
            while (true) {
                Socket client = server.accept();
                var target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
                threads.execute(() -> copy(client, target));
                threads.execute(() -> copy(target, client));
            }
        });
    }

    private void copy(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            byte[] buffer = new byte[1 << 16];
            InputStream in = from.getInputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                bytes.addAndGet(read);
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException closed) {
            // One end has gone, and the other sees its socket close.
        }
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    long bytes() {
        return bytes.get();
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
