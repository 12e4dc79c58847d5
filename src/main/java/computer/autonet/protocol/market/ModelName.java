package computer.autonet.protocol.market;

import java.util.regex.Pattern;

/**
 * A model's name on the Hugging Face Hub. In a market's terms it is the founder's claim, which nothing checks (MARKET-40).
 *
 * @param name such as {@code sentence-transformers/all-MiniLM-L6-v2}
 * @param revision its commit if that is known, else the branch or tag that was asked for; may be empty
 */
public record ModelName(String name, String revision) {
    /** Printable ASCII without spaces or markup, so that a terminal or a page can show it. */
    private static final Pattern FORM = Pattern.compile("\\w[\\w./-]{0,199}");

    public boolean isWellFormed() {
        return FORM.matcher(name).matches()
                && (revision.isEmpty() || FORM.matcher(revision).matches());
    }

    /** As {@code --model} takes it. */
    @Override
    public String toString() {
        return revision.isEmpty() ? name : name + "@" + revision;
    }
}
