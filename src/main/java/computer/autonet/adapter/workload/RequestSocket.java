package computer.autonet.adapter.workload;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;

/** Passes one HTTP/1.0 request to each connection that the workload opens. Thread-safe. */
final class RequestSocket implements AutoCloseable {
    private static final long POLL_MILLIS = 100;

    private final SynchronousQueue<SocketChannel> idle = new SynchronousQueue<>(true);
    private final UnixListener listener;
    private final int timeoutSeconds;
    private volatile boolean closed;

    RequestSocket(Path socket, int timeoutSeconds) throws IOException {
        this.timeoutSeconds = timeoutSeconds;
        this.listener = new UnixListener(socket, 1, idle::put);
    }

    /** The caller guarantees that the method, target and headers have no control characters. */
    WorkloadResponse exchange(String method, String target, Map<String, String> headers, byte[] body)
            throws IOException, InterruptedException {
        var head = new StringBuilder(
                method + " " + target + " HTTP/1.0\r\nHost: localhost\r\nContent-Length: " + body.length + "\r\n");
        headers.forEach(
                (name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
        var timedOut = new CompletableFuture<Boolean>().completeOnTimeout(true, timeoutSeconds, TimeUnit.SECONDS);
        try (SocketChannel connection = connection(timedOut)) {
            var unused = timedOut.thenRun(() -> UnixListener.closeQuietly(connection));
            OutputStream out = new BufferedOutputStream(Channels.newOutputStream(connection));
            out.write((head + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            out.write(body);
            out.flush();
            return WorkloadResponse.read(
                    new BufferedInputStream(Channels.newInputStream(connection)), method.equals("HEAD"));
        } catch (IOException e) {
            throw timedOut.isDone() ? new IOException("no answer within " + timeoutSeconds + " s", e) : e;
        } finally {
            timedOut.complete(false);
        }
    }

    private SocketChannel connection(CompletableFuture<Boolean> timedOut) throws IOException, InterruptedException {
        while (!closed && !timedOut.isDone()) {
            SocketChannel connection = idle.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
            if (connection != null) {
                return connection;
            }
        }
        throw new IOException("the workload has stopped");
    }

    @Override
    public void close() {
        closed = true;
        listener.close();
    }
}
