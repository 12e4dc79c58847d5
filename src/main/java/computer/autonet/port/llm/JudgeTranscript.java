package computer.autonet.port.llm;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The transcript of a vote with a reason: five lines of UTF-8 text (TRIAL-18). A judge writes it, so nothing in it can be trusted
 * without a replay.
 *
 * @param reason one line without control characters
 * @param source the Hugging Face name of a local model, where a replay may find it; otherwise empty
 * @param unread the indices of the exhibits whose files the judge could not fetch
 * @param asked the request, as one line of JSON
 * @param answered the answer, as one line of JSON
 */
public record JudgeTranscript(String reason, String source, List<Integer> unread, String asked, String answered) {
    /** Holds the longest evidence of a trial, even if all of it is escaped. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int MAX_REASON = 1_000;
    private static final String SOURCE = "\\w[\\w.-]{0,95}/\\w[\\w.@-]{0,159}(?:@\\w[\\w./-]{0,159})?";
    private static final Pattern FORM = Pattern.compile("reason: (\\P{Cc}{0," + MAX_REASON + "})\nsource: (" + SOURCE
            + "|)\nunread:((?: [0-9]{1,3}){0,100})\nasked: ([^\n]*+)\nanswered: ([^\n]*+)\n");

    /** Shortens and cleans the reason, and leaves out a source that is no name, such as a path. */
    public JudgeTranscript {
        reason = reason.codePoints()
                .limit(MAX_REASON)
                .map(c -> c < ' ' || (c >= 0x7f && c < 0xa0) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        source = source.matches(SOURCE) ? source : "";
        unread = List.copyOf(unread);
    }

    /** Empty for a judge's note, and for the transcript of a method that gives no reason. */
    public static Optional<JudgeTranscript> parse(byte[] transcript) {
        Matcher lines = FORM.matcher(new String(transcript, StandardCharsets.UTF_8));
        if (!lines.matches()) {
            return Optional.empty();
        }
        List<Integer> unread = Arrays.stream(lines.group(3).split(" ", -1))
                .skip(1)
                .map(Integer::valueOf)
                .toList();
        return Optional.of(new JudgeTranscript(lines.group(1), lines.group(2), unread, lines.group(4), lines.group(5)));
    }

    public JudgeTranscript withUnread(List<Integer> exhibits) {
        return new JudgeTranscript(reason, source, exhibits, asked, answered);
    }

    public byte[] encode() {
        String indices = unread.stream().map(index -> " " + index).collect(Collectors.joining());
        return ("reason: " + reason + "\nsource: " + source + "\nunread:" + indices + "\nasked: " + asked
                        + "\nanswered: " + answered + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }
}
