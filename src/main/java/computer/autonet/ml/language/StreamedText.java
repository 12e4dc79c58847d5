package computer.autonet.ml.language;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Decodes a generation's bytes, and holds back incomplete characters and text that may become a stop string. */
final class StreamedText {
    private final List<String> stops;
    private final CharsetDecoder utf8 = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
    private ByteBuffer undecoded = ByteBuffer.allocate(0);
    private String held = "";
    private boolean stopped;

    StreamedText(List<String> stops) {
        this.stops = stops;
    }

    /** Returns the text that these bytes make final. The {@code last} ones release everything before a stop string. */
    String append(byte[] bytes, boolean last) {
        undecoded = ByteBuffer.allocate(undecoded.remaining() + bytes.length)
                .put(undecoded)
                .put(bytes)
                .flip();
        CharBuffer decoded = CharBuffer.allocate(undecoded.remaining() + 1);
        utf8.decode(undecoded, decoded, last);
        String text = held + decoded.flip();
        OptionalInt stop =
                stops.stream().mapToInt(text::indexOf).filter(at -> at >= 0).min();
        stopped = stop.isPresent();
        int end = stop.orElse(last ? text.length() : possibleStop(text));
        held = text.substring(end);
        return text.substring(0, end);
    }

    private int possibleStop(String text) {
        return IntStream.range(0, text.length())
                .filter(at -> stops.stream().anyMatch(stop -> stop.regionMatches(0, text, at, text.length() - at)))
                .findFirst()
                .orElse(text.length());
    }

    boolean stopped() {
        return stopped;
    }
}
