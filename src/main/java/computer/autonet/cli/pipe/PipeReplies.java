package computer.autonet.cli.pipe;

import static computer.autonet.support.JsonMappers.JSON;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.ByteBuffer;

/** Sends the events of one call. They are lines, so that the parent can skip what the JVM itself prints. */
record PipeReplies(PrintStream out, long id) {
    private static final int MAX_TEXT_CHARS = 1 << 16;

    /** Cuts a text that is too long. */
    void send(String type, String text) {
        byte[] event;
        try {
            // As bytes, Jackson escapes surrogates, so a pair may be split between two events.
            event = JSON.writeValueAsBytes(JSON.createObjectNode()
                    .put("id", id)
                    .put("type", type)
                    .put("text", text.substring(0, Math.min(text.length(), MAX_TEXT_CHARS))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.writeBytes(ByteBuffer.allocate(event.length + 1)
                .put(event)
                .put((byte) '\n')
                .array());
    }

    void end(int status) {
        send("end", Integer.toString(status));
    }

    /** Sends text of any length in pieces. */
    PrintWriter writer(String type) {
        return new PrintWriter(new BufferedWriter(new Writer() {
            @Override
            public void write(char[] text, int offset, int length) {
                for (int done = 0; done < length; done += MAX_TEXT_CHARS) {
                    send(type, new String(text, offset + done, Math.min(MAX_TEXT_CHARS, length - done)));
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        }));
    }
}
