package computer.autonet.app;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import picocli.CommandLine;

/**
 * The answer to {@code --version}. Maven writes the release number into the jar's manifest. The commit comes from
 * {@code deploy/commit}: a packaged jar has it as a resource, and a checkout's launcher passes it as a property.
 */
final class ProgramVersion implements CommandLine.IVersionProvider {
    /** Makes a command and all below it answer. */
    void addTo(CommandLine command) {
        command.getCommandSpec().versionProvider(this);
        command.getSubcommands().values().forEach(this::addTo);
    }

    @Override
    public String[] getVersion() throws IOException {
        String release =
                Objects.requireNonNullElse(ProgramVersion.class.getPackage().getImplementationVersion(), "unreleased");
        String commit = commit();
        return new String[] {"autonet " + release + " (commit " + (commit.isEmpty() ? "unknown" : commit) + ")"};
    }

    private static String commit() throws IOException {
        try (InputStream stamp = ProgramVersion.class.getResourceAsStream("/META-INF/autonet-commit")) {
            return stamp == null
                    ? System.getProperty("autonet.commit", "")
                    : new String(stamp.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
    }
}
