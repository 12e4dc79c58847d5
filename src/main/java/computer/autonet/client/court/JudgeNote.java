package computer.autonet.client.court;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The transcript of a vote that no model chose: one line that says why the judge abstained or refused a review. */
public final class JudgeNote {
    /** The most bytes of a note. */
    public static final int MAX_BYTES = 4_096;

    private static final String PREFIX = "note: ";

    private JudgeNote() {}

    public static byte[] encode(String note) {
        String cut = note.substring(0, Math.min(note.length(), MAX_BYTES / 4));
        return (PREFIX + cut).getBytes(StandardCharsets.UTF_8);
    }

    /** Empty for any other transcript. */
    public static Optional<String> decode(byte[] transcript) {
        String text = new String(transcript, StandardCharsets.UTF_8);
        return text.startsWith(PREFIX) ? Optional.of(text.substring(PREFIX.length())) : Optional.empty();
    }
}
