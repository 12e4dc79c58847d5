package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.compat.Released;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** The command line only grows. */
@Tag("compat")
class CommandsCompatTest {
    private static final CommandLine LINE = Main.line();

    @ParameterizedTest
    @EnumSource
    void everyReleasedCommandFlagAndChoiceIsStillThere(Released release, @TempDir Path folder) throws Exception {
        release.unpack("interface", folder);
        List<String> released = Files.readAllLines(folder.resolve("commands.txt"));
        Set<String> current = new HashSet<>();
        LINE.getSubcommands().forEach((name, command) -> describe(name, command, current));

        assertThat(released).isNotEmpty();
        assertThat(released.stream().filter(line -> !current.contains(line)))
                .as("commands and flags that are gone: keep the old name as an alias")
                .isEmpty();
    }

    private static void describe(String name, CommandLine command, Set<String> lines) {
        lines.add(name);
        for (var option : command.getCommandSpec().options()) {
            for (String flag : option.names()) {
                lines.add(name + " " + flag + (option.typeInfo().isBoolean() ? "" : "=VALUE"));
                if (option.negatable()) {
                    lines.add(name + " "
                            + command.getNegatableOptionTransformer().makeNegative(flag, command.getCommandSpec()));
                }
                if (option.completionCandidates() != null) {
                    option.completionCandidates()
                            .forEach(choice ->
                                    lines.add(name + " " + flag + " takes " + choice.toLowerCase(Locale.ROOT)));
                }
            }
        }
        command.getSubcommands().forEach((child, line) -> describe(name + " " + child, line, lines));
    }
}
