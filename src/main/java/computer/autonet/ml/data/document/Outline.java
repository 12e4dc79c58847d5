package computer.autonet.ml.data.document;

import java.util.BitSet;
import java.util.List;

/**
 * The structure of a text. Positions are indices of its string.
 *
 * @param sections cover the text, in order
 * @param blocks the first character of each paragraph, list item, table or block of code
 */
public record Outline(List<Section> sections, BitSet blocks) {
    /**
     * A heading with its text, or the text before the first heading.
     *
     * @param body the position after its heading lines
     */
    public record Section(String heading, int start, int body, int end) {}

    /** One section. {@link TextSplitter} finds its paragraphs by their blank lines. */
    public static Outline ofPlainText(String text) {
        return new Outline(List.of(new Section("", 0, 0, text.length())), new BitSet());
    }

    public static Outline ofMarkdown(String text) {
        return new MarkdownScanner(text).scan();
    }
}
