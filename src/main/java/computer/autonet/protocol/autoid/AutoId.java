package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import java.util.regex.Pattern;

/**
 * The stable id of a human, an organisation or an agent.
 *
 * @param path the labels below the root, such as {@code /alice/buyer}; empty for the root
 */
public record AutoId(ProcessId tree, String path) {
    private static final String LABEL = "[a-z0-9][a-z0-9._-]{0,62}";
    private static final Pattern LABEL_PATTERN = Pattern.compile(LABEL);
    private static final Pattern PATH = Pattern.compile("(/" + LABEL + "){0," + (AutoidRules.MAX_DEPTH - 1) + "}");

    /** How to write a label or a scope. */
    public static final String LABEL_SYNTAX =
            "use 1 to 63 of a-z, 0-9, dot, hyphen and underscore, starting with a letter or digit";

    public static boolean isLabel(String text) {
        return LABEL_PATTERN.matcher(text).matches();
    }

    public static boolean isPath(String text) {
        return PATH.matcher(text).matches();
    }

    public boolean isWellFormed() {
        return tree.kind() == AutoidRules.KIND && isPath(path);
    }

    /** The id that signs this one's certificate: its parent, or the root itself. */
    public AutoId issuer() {
        return new AutoId(tree, path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }

    public String spiffeUri(Hash network) {
        return "spiffe://" + network.toHex() + "/" + tree.hash().toHex() + path;
    }

    @Override
    public String toString() {
        return tree + path;
    }
}
