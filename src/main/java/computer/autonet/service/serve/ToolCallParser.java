package computer.autonet.service.serve;

import computer.autonet.ml.grammar.ToolCallFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Splits a message into its content and its tool calls as it arrives. The text must follow a {@link ToolCallFormat}'s rule. */
final class ToolCallParser {
    /** More of a call's arguments. A call's first part has its name. */
    record CallPart(int index, Optional<String> name, String arguments) {}

    /** What a piece of text has made final. */
    record Parts(String content, List<CallPart> calls) {}

    private static final Pattern HEADER = Pattern.compile("\\{\"name\": \"([^\"]+)\", \"\\w+\": \\z");

    private final Optional<String> marker;
    private Optional<String> start;

    /** Text that may become a marker, with the space before it; after a marker, the text since the last arguments. */
    private String held = "";

    private boolean inCalls;
    private int calls;
    private boolean inArguments;
    private int depth;
    private boolean inString;
    private boolean escaped;

    /** Calls begin at {@code marker} anywhere, or at {@code start} if the message begins with it. */
    ToolCallParser(Optional<String> marker, Optional<String> start) {
        this.marker = marker;
        this.start = start;
    }

    static ToolCallParser withoutCalls() {
        return new ToolCallParser(Optional.empty(), Optional.empty());
    }

    /** The {@code last} piece releases all content. */
    Parts read(String piece, boolean last) {
        if (inCalls) {
            return new Parts("", readCalls(piece));
        }
        String text = held + piece;
        held = "";
        int found = start.filter(text::startsWith).isPresent()
                ? 0
                : marker.map(text::indexOf).orElse(-1);
        if (found >= 0) {
            inCalls = true;
            return new Parts(text.substring(0, found).stripTrailing(), readCalls(text.substring(found)));
        }
        start = start.filter(prefix -> prefix.startsWith(text));
        int end = last
                ? text.length()
                : start.isPresent()
                        ? 0
                        : marker.map(awaited -> lengthBefore(awaited, text)).orElse(text.length());
        held = text.substring(end);
        return new Parts(text.substring(0, end), List.of());
    }

    /** Whether there were calls, and the last one is complete. */
    boolean madeCalls() {
        return calls > 0 && !inArguments;
    }

    /** The length of a text without an ending that may become this marker, and without the space before that. */
    static int lengthBefore(String marker, String text) {
        int possible = IntStream.rangeClosed(Math.max(0, text.length() - marker.length()), text.length())
                .filter(at -> marker.regionMatches(0, text, at, text.length() - at))
                .findFirst()
                .orElseThrow();
        return text.substring(0, possible).stripTrailing().length();
    }

    private List<CallPart> readCalls(String text) {
        List<CallPart> parts = new ArrayList<>();
        int at = 0;
        while (at < text.length()) {
            Optional<String> name = Optional.empty();
            if (!inArguments) {
                held += text.charAt(at++);
                var header = HEADER.matcher(held);
                if (!header.find()) {
                    continue;
                }
                name = Optional.of(header.group(1));
                held = "";
                calls++;
                inArguments = true;
            }
            int from = at;
            while (inArguments && at < text.length()) {
                readArguments(text.charAt(at++));
            }
            parts.add(new CallPart(calls - 1, name, text.substring(from, at)));
        }
        return parts;
    }

    private void readArguments(char c) {
        if (inString) {
            inString = escaped || c != '"';
            escaped = !escaped && c == '\\';
        } else {
            inString = c == '"';
            depth += c == '{' ? 1 : c == '}' ? -1 : 0;
            inArguments = depth > 0;
        }
    }
}
