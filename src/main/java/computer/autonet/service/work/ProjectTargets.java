package computer.autonet.service.work;

import com.typesafe.config.Config;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Parse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Selects the projects to work for: one by id, and all that the sponsors create (NODE-05).
 *
 * @param project the hexadecimal digits of its id: all, or at least the first eight
 */
public record ProjectTargets(Optional<String> project, List<Hash> sponsors) {
    private static final Pattern SHORT_ID = Pattern.compile("(?:project:)?([0-9a-fA-F]{8,63})");

    /** @throws UserError if the settings name no project or no address */
    public static ProjectTargets of(Config config) {
        String project = config.getString("autonet.project");
        return new ProjectTargets(
                project.isEmpty() ? Optional.empty() : Optional.of(digits(project)),
                config.getStringList("autonet.sponsors").stream()
                        .map(ProjectTargets::sponsor)
                        .toList());
    }

    private static String digits(String text) {
        Matcher shortId = SHORT_ID.matcher(text);
        if (shortId.matches()) {
            return shortId.group(1).toLowerCase(Locale.ROOT);
        }
        try {
            return Parse.process(Kind.PROJECT, text).hash().toHex();
        } catch (CliException e) {
            throw new UserError(
                    "CONFIG_INVALID", "autonet.project is '" + text + "'", "write project: and 8 to 64 digits", e);
        }
    }

    private static Hash sponsor(String text) {
        try {
            return Hash.ofHex(text);
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "CONFIG_INVALID",
                    "autonet.sponsors has '" + text + "'",
                    "write the 64 digits of an address, as autonet key show gives it",
                    e);
        }
    }

    /** @param errors receives the message if a short id matches no project or several */
    public void begin(ProjectWork work, Consumer<String> errors) {
        work.resumeValidators();
        project.ifPresent(digits -> {
            if (SHORT_ID.matcher(digits).matches()) {
                work.projectByPrefix(digits, errors);
            } else {
                work.project(Parse.process(Kind.PROJECT, digits));
            }
        });
        sponsors.forEach(work::sponsor);
    }
}
