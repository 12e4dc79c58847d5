package computer.autonet.port.training;

import computer.autonet.protocol.project.ProjectTerms;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name in a project's terms. {@code train --name} writes it as {@code TITLE (KEY)}, and finds the project again by the key alone,
 * so a new title never pays for a training twice. Any other name is only a key.
 *
 * @param key {@code train FAMILY TAG} or {@code trial NUMBER FAMILY TAG}, if {@code train} wrote it
 * @param command the fingerprint of the command that ordered it from a network, stored as {@code KEY-COMMAND} (LEARN-18)
 */
public record ProjectName(Optional<String> title, String key, Optional<String> command) {
    /** Leaves room for the key within the limit of the terms. */
    public static final int MAX_TITLE = 60;

    private static final Pattern UNTITLED = Pattern.compile(
            "(?<key>(?:train|(?<trial>trial \\d+)) [\\w.-]+ [0-9a-f]{16})(?:-(?<command>[0-9a-f]{8}))?");
    private static final Pattern TITLED = Pattern.compile("(?<title>.+) \\(" + UNTITLED.pattern() + "\\)");

    public ProjectName(Optional<String> title, String key) {
        this(title, key, Optional.empty());
    }

    public static ProjectName parse(String stored) {
        Matcher titled = TITLED.matcher(stored);
        if (titled.matches()) {
            return of(Optional.of(titled.group("title")), titled);
        }
        Matcher untitled = UNTITLED.matcher(stored);
        return untitled.matches() ? of(Optional.empty(), untitled) : new ProjectName(Optional.empty(), stored);
    }

    private static ProjectName of(Optional<String> title, Matcher parts) {
        return new ProjectName(title, parts.group("key"), Optional.ofNullable(parts.group("command")));
    }

    /** Whether it names one trial of a search. */
    public boolean isTrial() {
        return key.startsWith("trial ");
    }

    /** Whether this and the other key name trials of one search. */
    public boolean sharesSearch(String other) {
        return isTrial() && parse(other).isTrial() && other.endsWith(key.substring(key.lastIndexOf(' ')));
    }

    /** Whether {@code train} wrote it, with this command's fingerprint or with none. */
    public boolean mayBelongTo(String fingerprint) {
        return UNTITLED.matcher(key).matches()
                && command.map(fingerprint::equals).orElse(true);
    }

    /** The name as people see it. Anybody can create a project, so it is untrusted text. */
    public static String display(String stored) {
        Matcher parts = TITLED.matcher(stored);
        return parts.matches() ? parts.group("title") + trialSuffix(parts) : stored;
    }

    /** Like {@link #display}, but a project that {@code train} created without a title is called by its kind of model. */
    public static String displayOrKind(ProjectTerms terms) {
        Matcher key = UNTITLED.matcher(terms.name());
        try {
            return key.matches() && ModelDefinition.of(terms.recipe()) instanceof ModelManifest manifest
                    ? kind(manifest.schema()) + trialSuffix(key)
                    : display(terms.name());
        } catch (TrainingException unreadableRecipe) {
            return terms.name();
        }
    }

    private static String trialSuffix(Matcher key) {
        String trial = key.group("trial");
        return trial == null ? "" : ", " + trial;
    }

    private static String kind(ExampleSchema schema) {
        if (schema.hasRewards() || schema.target() instanceof ExampleSchema.NextToken) {
            return "Language model";
        }
        String input = schema.input() instanceof ExampleSchema.Pixels
                ? "Image"
                : schema.input().textPart().isPresent() ? "Text" : "Table";
        if (schema.learnsEmbeddings()) {
            return input + " encoder";
        }
        return input + (schema.target().probabilities() > 0 ? " classifier" : " regression");
    }

    /** The form in the terms. */
    public String stored() {
        String full = key + command.map(fingerprint -> "-" + fingerprint).orElse("");
        return title.map(text -> text + " (" + full + ")").orElse(full);
    }
}
