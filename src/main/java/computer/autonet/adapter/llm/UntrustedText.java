package computer.autonet.adapter.llm;

import com.fasterxml.jackson.databind.node.TextNode;
import java.util.regex.Pattern;

/**
 * Prepares a party's text for a prompt. The patterns list their characters, because Unicode's classes change with the JDK, and a
 * replay must build the same prompt.
 */
public final class UntrustedText {
    /** Characters that people do not see, so that nobody can tell a model what others cannot read. */
    private static final Pattern UNSEEN =
            Pattern.compile("[\\x{AD}\\x{34F}\\x{600}-\\x{605}\\x{61C}\\x{6DD}\\x{70F}\\x{890}\\x{891}\\x{8E2}"
                    + "\\x{180B}-\\x{180F}\\x{200B}-\\x{200F}"
                    + "\\x{2028}-\\x{202E}\\x{2060}-\\x{206F}\\x{FDD0}-\\x{FDEF}\\x{FE00}-\\x{FE0F}\\x{FEFF}\\x{FFF9}-\\x{FFFB}"
                    + "\\x{110BD}\\x{110CD}\\x{13430}-\\x{1343F}"
                    + "\\x{1BCA0}-\\x{1BCA3}\\x{1D173}-\\x{1D17A}\\x{E0000}-\\x{E0FFF}]");

    /** The start of a control token, such as {@code <|im_end|>}, {@code <think>} or {@code [INST]}, which not all tokenizers declare. */
    private static final Pattern MARK = Pattern.compile("([<\\[])(?=[/|_A-Za-z\\x{A1}-\\x{10FFFF}])");

    private UntrustedText() {}

    /** Without invisible characters, and with a space in whatever resembles a control token. */
    public static String defused(String text) {
        return MARK.matcher(UNSEEN.matcher(text).replaceAll("")).replaceAll("$1 ");
    }

    /** Defused, as a JSON string, which can neither end its own quotation nor begin another line. */
    static String quoted(String text) {
        return TextNode.valueOf(defused(text)).toString();
    }

    static String fingerprint() {
        return UNSEEN.pattern() + MARK.pattern();
    }
}
