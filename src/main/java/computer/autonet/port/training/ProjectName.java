package computer.autonet.port.training;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name in a project's terms. {@code train} writes it as {@code TITLE (KEY)}, and finds the project again by the key alone, so a
 * new title never pays for a training twice. Other names, and those of earlier releases, are only a key.
 *
 * @param key {@code train FAMILY TAG} or {@code trial NUMBER FAMILY TAG}, if {@code train} wrote it
 */
public record ProjectName(Optional<String> title, String key) {
    /** Leaves room for the key within the limit of the terms. */
    public static final int MAX_TITLE = 60;

    private static final Pattern TITLED =
            Pattern.compile("(?<title>.+) \\((?<key>(?:train|(?<trial>trial \\d+)) [\\w.-]+ [0-9a-f]{16})\\)");

    public static ProjectName parse(String stored) {
        Matcher parts = TITLED.matcher(stored);
        return parts.matches()
                ? new ProjectName(Optional.of(parts.group("title")), parts.group("key"))
                : new ProjectName(Optional.empty(), stored);
    }

    /** The name as people see it. Anybody can create a project, so it is untrusted text. */
    public static String display(String stored) {
        Matcher parts = TITLED.matcher(stored);
        if (!parts.matches()) {
            return stored;
        }
        String trial = parts.group("trial");
        return parts.group("title") + (trial == null ? "" : ", " + trial);
    }

    /** The form in the terms. */
    public String stored() {
        return title.map(text -> text + " (" + key + ")").orElse(key);
    }
}
