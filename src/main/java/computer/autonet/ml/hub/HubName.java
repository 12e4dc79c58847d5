package computer.autonet.ml.hub;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A model's name on the Hub: {@code OWNER/NAME}, optionally followed by {@code @REVISION} (DATA-11).
 *
 * @param revision a commit, a branch, a tag, or a reference such as {@code refs/pr/3}; empty for the main branch
 */
public record HubName(String repository, Optional<String> revision) {
    private static final String WORD = "\\w[\\w.-]{0,95}";
    private static final Pattern FORM =
            Pattern.compile("((?:" + WORD + "/)?" + WORD + ")(?:@(" + WORD + "(?:/" + WORD + "){0,3}))?");

    /** Empty if the text does not have the form of a name. */
    public static Optional<HubName> parse(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && !parts.group(1).contains("--") && !text.contains("..")
                ? Optional.of(new HubName(parts.group(1), Optional.ofNullable(parts.group(2))))
                : Optional.empty();
    }

    /** The name as a package URL has it. */
    public String escaped() {
        return revision.isEmpty() ? repository : repository + "@" + escapedRevision();
    }

    /** The revision as one segment of a URL, or as part of a file's name. */
    String escapedRevision() {
        return revision.orElse("main").replace("/", "%2F");
    }

    @Override
    public String toString() {
        return repository + revision.map(named -> "@" + named).orElse("");
    }
}
