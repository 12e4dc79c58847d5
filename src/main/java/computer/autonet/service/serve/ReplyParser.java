package computer.autonet.service.serve;

import static computer.autonet.ml.grammar.ReasoningMode.END_TAG;
import static computer.autonet.ml.grammar.ReasoningMode.OPENINGS;

import computer.autonet.ml.grammar.ReasoningMode;
import java.util.List;
import java.util.Optional;

/** Splits a generated message into its reasoning, content and tool calls as it arrives. */
final class ReplyParser {
    /** What a piece of text has made final. */
    record Parts(String reasoning, String content, List<ToolCallParser.CallPart> calls) {}

    private final ToolCallParser answer;

    /** The mode of the text that is still to come. */
    private ReasoningMode mode;

    private String held = "";
    private boolean afterTag;
    private int reasoningPieces;

    ReplyParser(ReasoningMode mode, ToolCallParser answer) {
        this.mode = mode;
        this.answer = answer;
        this.afterTag = mode == ReasoningMode.OPENED;
    }

    /** The {@code last} piece releases all text. */
    Parts read(String piece, boolean last) {
        held += piece;
        if (mode == ReasoningMode.OPTIONAL) {
            readOpening(last);
        }
        String reasoning = mode == ReasoningMode.OPENED ? readReasoning(last) : "";
        if (mode != ReasoningMode.NONE) {
            return new Parts(reasoning, "", List.of());
        }
        skipSpaceAfterTag();
        ToolCallParser.Parts parts = answer.read(take(held.length()), last);
        return new Parts(reasoning, parts.content(), parts.calls());
    }

    /** Whether there were calls, and the last one is complete. */
    boolean madeCalls() {
        return answer.madeCalls();
    }

    /** How many pieces, apart from the last, belonged to the reasoning. */
    int reasoningPieces() {
        return reasoningPieces;
    }

    private void readOpening(boolean last) {
        Optional<String> opening = OPENINGS.stream().filter(held::startsWith).findFirst();
        if (opening.isPresent()) {
            passTag(opening.get(), ReasoningMode.OPENED);
        } else if (last || OPENINGS.stream().noneMatch(each -> each.startsWith(held))) {
            mode = ReasoningMode.NONE;
        }
    }

    private String readReasoning(boolean last) {
        reasoningPieces += last ? 0 : 1;
        skipSpaceAfterTag();
        int end = held.indexOf(END_TAG);
        if (end < 0) {
            return take(last ? held.length() : ToolCallParser.lengthBefore(END_TAG, held));
        }
        String reasoning = take(end).stripTrailing();
        passTag(END_TAG, ReasoningMode.NONE);
        return reasoning;
    }

    private void passTag(String tag, ReasoningMode next) {
        take(tag.length());
        afterTag = true;
        mode = next;
    }

    private void skipSpaceAfterTag() {
        if (afterTag) {
            take((int) held.chars().takeWhile(ReasoningMode::isSpace).count());
            afterTag = held.isEmpty();
        }
    }

    private String take(int length) {
        String taken = held.substring(0, length);
        held = held.substring(length);
        return taken;
    }
}
