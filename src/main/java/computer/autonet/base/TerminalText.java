package computer.autonet.base;

import java.util.HexFormat;

/** Makes untrusted text safe to print: it cannot move the cursor, start a line or reorder its neighbours (CLI-09). */
public final class TerminalText {
    private TerminalText() {}

    /**
     * Replaces control characters other than tab, line breaks and bidirectional controls with their JSON escapes.
     * Backslashes stay as they are, so escaping twice changes nothing, and one line of JSON keeps its meaning.
     */
    public static String escape(String text) {
        if (text.chars().noneMatch(TerminalText::isUnsafe)) {
            return text;
        }
        var escaped = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                escaped.append("\\n");
            } else if (c == '\r') {
                escaped.append("\\r");
            } else if (isUnsafe(c)) {
                escaped.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                escaped.append(c);
            }
        }
        return escaped.toString();
    }

    private static boolean isUnsafe(int c) {
        boolean separator = c == 0x2028 || c == 0x2029;
        boolean directionMark = c == 0x061c || c == 0x200e || c == 0x200f;
        boolean overrideOrIsolate = (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
        return (Character.isISOControl(c) && c != '\t') || separator || directionMark || overrideOrIsolate;
    }
}
