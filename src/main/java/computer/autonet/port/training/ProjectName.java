package computer.autonet.port.training;

import computer.autonet.protocol.project.ProjectTerms;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name in a project's terms. {@code train --name} writes it as {@code TITLE (KEY)}, and finds the project again by the key alone,
 * so a new title never pays for a training twice. Any other name is only a key, which is also what earlier releases look for.
 *
 * @param key {@code train FAMILY TAG} or {@code trial NUMBER FAMILY TAG}, if {@code train} wrote it
 */
public record ProjectName(Optional<String> title, String key) {
    /** Leaves room for the key within the limit of the terms. */
    public static final int MAX_TITLE = 60;

    private static final Pattern UNTITLED = Pattern.compile("(?:train|(?<trial>trial \\d+)) [\\w.-]+ [0-9a-f]{16}");
    private static final Pattern TITLED = Pattern.compile("(?<title>.+) \\((?<key>" + UNTITLED.pattern() + ")\\)");

    public static ProjectName parse(String stored) {
        Matcher parts = TITLED.matcher(stored);
        return parts.matches()
                ? new ProjectName(Optional.of(parts.group("title")), parts.group("key"))
                : new ProjectName(Optional.empty(), stored);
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
        return title.map(text -> text + " (" + key + ")").orElse(key);
    }
}
