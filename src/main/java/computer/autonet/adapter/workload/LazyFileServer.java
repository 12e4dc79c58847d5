package computer.autonet.adapter.workload;

import computer.autonet.port.workload.WorkloadException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Answers {@code OFFSET LENGTH PATH} with {@code OK COUNT SIZE} and verified bytes, or with {@code ERROR text} (CLOUD-11). */
record LazyFileServer(WorkloadManifest manifest, SegmentCache cache) implements UnixListener.Handler {
    static final int CONNECTIONS = 4;

    private static final int MAX_LINE = 512;
    private static final Pattern REQUEST = Pattern.compile("(\\d{1,18}) (\\d{1,18}) (.+)");

    @Override
    public void take(SocketChannel connection) throws IOException {
        try (connection) {
            InputStream in = new BufferedInputStream(Channels.newInputStream(connection));
            OutputStream out = Channels.newOutputStream(connection);
            var reader = new ContentReader(cache);
            var line = new ByteArrayOutputStream();
            for (int next = in.read(); next >= 0 && line.size() < MAX_LINE; next = in.read()) {
                if (next == '\n') {
                    answer(line.toString(StandardCharsets.UTF_8), reader).writeTo(out);
                    line.reset();
                } else {
                    line.write(next);
                }
            }
        }
    }

    /** An answer ends with its segment, so it is verified whole before its first byte is sent. */
    private ByteArrayOutputStream answer(String line, ContentReader reader) {
        Matcher request = REQUEST.matcher(line);
        WorkloadManifest.Content content = request.matches() ? manifest.lazy().get(request.group(3)) : null;
        if (content == null) {
            return header("ERROR send OFFSET LENGTH PATH, with the path of a lazy file");
        }
        long offset = Math.min(Long.parseLong(request.group(1)), content.size());
        long count = Math.min(
                Long.parseLong(request.group(2)),
                Math.min(
                        content.size() - offset,
                        WorkloadManifest.SEGMENT_BYTES - offset % WorkloadManifest.SEGMENT_BYTES));
        ByteArrayOutputStream answer = header("OK " + count + " " + content.size());
        try {
            reader.copy(request.group(3), content, offset, count, answer);
            return answer;
        } catch (WorkloadException e) {
            return header("ERROR " + e.getMessage());
        } catch (IOException e) {
            return header("ERROR UNAVAILABLE: the segment cannot be fetched; retry");
        }
    }

    private static ByteArrayOutputStream header(String line) {
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes((line + "\n").getBytes(StandardCharsets.UTF_8));
        return bytes;
    }
}
