package computer.autonet.app.work;

import com.typesafe.config.Config;
import computer.autonet.app.settings.UserError;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.common.CliException;
import computer.autonet.cli.common.Parse;
import java.util.List;
import java.util.Optional;

/** Selects the projects to work for: one by id, and all that the sponsors create (NODE-05). */
public record ProjectTargets(Optional<ProcessId> project, List<Hash> sponsors) {
    /** @throws UserError if the settings name no project or no address */
    public static ProjectTargets of(Config config) {
        String project = config.getString("autonet.project");
        return new ProjectTargets(
                project.isEmpty() ? Optional.empty() : Optional.of(project(project)),
                config.getStringList("autonet.sponsors").stream()
                        .map(ProjectTargets::sponsor)
                        .toList());
    }

    private static ProcessId project(String text) {
        try {
            return Parse.process(Kind.PROJECT, text);
        } catch (CliException e) {
            throw new UserError(
                    "CONFIG_INVALID", "autonet.project is '" + text + "'", "write project: and 64 digits", e);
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

    public void begin(ProjectWork work) {
        project.ifPresent(work::project);
        sponsors.forEach(work::sponsor);
    }
}
