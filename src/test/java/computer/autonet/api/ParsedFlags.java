package computer.autonet.api;

import computer.autonet.cli.train.TrainCommand;
import computer.autonet.service.train.TrainSettings;
import picocli.CommandLine;

/** The settings that flags of {@code train} stand for. */
public final class ParsedFlags {
    private ParsedFlags() {}

    public static TrainSettings of(String... flags) {
        var command = new TrainCommand();
        new CommandLine(command).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(flags);
        return command.options().settings;
    }
}
