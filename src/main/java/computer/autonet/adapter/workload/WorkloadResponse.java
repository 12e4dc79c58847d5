package computer.autonet.adapter.workload;

import computer.autonet.base.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A workload's HTTP response. Its other headers are dropped, because the deployments of a provider share one origin. */
public record WorkloadResponse(int status, String contentType, Bytes body) {
    /** The limit for the body of a request or response. */
    public static final int MAX_BODY_BYTES = 4 << 20;

    private static final int MAX_HEAD_BYTES = 16 << 10;
    private static final Pattern STATUS = Pattern.compile("HTTP/1[.][01] ([2-5]\\d\\d)\\b");
    private static final Pattern TYPE = Pattern.compile("(?i)\r\ncontent-type: *([ -~]{1,200})\r\n");
    private static final Pattern LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d{1,18}) *\r\n");

    public static WorkloadResponse text(int status, String text) {
        return new WorkloadResponse(
                status, "text/plain; charset=utf-8", Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Reads the response to an HTTP/1.0 request, which is never chunked. */
    static WorkloadResponse read(InputStream in, boolean headOnly) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
            int next = in.read();
            if (next < 0 || head.length() == MAX_HEAD_BYTES) {
                throw new IOException("the response has no complete header");
            }
            head.append((char) next);
        }
        Matcher status = STATUS.matcher(head);
        if (!status.lookingAt()) {
            throw new IOException("the response is not HTTP");
        }
        Matcher length = LENGTH.matcher(head);
        long stated = headOnly ? 0 : length.find() ? Long.parseLong(length.group(1)) : -1;
        byte[] body = in.readNBytes(stated < 0 ? MAX_BODY_BYTES + 1 : (int) Math.min(stated, MAX_BODY_BYTES));
        if (body.length > MAX_BODY_BYTES || body.length < stated) {
            throw new IOException("the response is truncated or larger than 4 MiB");
        }
        Matcher type = TYPE.matcher(head);
        return new WorkloadResponse(
                Integer.parseInt(status.group(1)),
                type.find() ? type.group(1) : "application/octet-stream",
                Bytes.of(body));
    }
}
