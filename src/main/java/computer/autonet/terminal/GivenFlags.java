package computer.autonet.terminal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Checks the flags that the user typed, so that none is ignored in silence (CLI-13). */
public final class GivenFlags {
    private final ParseResult parsed;

    /** @param command the running command, or a group above it */
    public GivenFlags(CommandSpec command) {
        ParseResult last = command.commandLine().getParseResult();
        while (last.hasSubcommand()) {
            last = last.subcommand();
        }
        this.parsed = last;
    }

    /** Whether the user typed this flag. */
    public boolean has(String flag) {
        return parsed.hasMatchedOption(flag);
    }

    /** Refuses the dependent flags unless {@code needed} is given too. Spelling out a default value is harmless. */
    public GivenFlags onlyWith(String needed, String... dependent) {
        for (String flag : dependent) {
            OptionSpec given = parsed.matchedOption(flag);
            if (given != null
                    && !parsed.hasMatchedOption(needed)
                    && !given.stringValues().stream().allMatch(value -> value.equals(given.defaultValue()))) {
                throw misuse(flag + " has no effect without " + needed);
            }
        }
        return this;
    }

    /** Refuses a repeated name in a NAME=VALUE flag whose values the user may expect to add up. */
    public GivenFlags eachNameOnce(String flag) {
        if (parsed.hasMatchedOption(flag)) {
            requireDistinctNames(flag, parsed.matchedOption(flag).originalStringValues());
        }
        return this;
    }

    /** Refuses two different values for one name in any NAME=VALUE argument, of which a map would keep the last. */
    public void requireNoConflicts() {
        for (ArgSpec argument : parsed.commandSpec().args()) {
            if (argument.typeInfo().isMap()) {
                requireDistinctNames(
                        argument instanceof OptionSpec option ? option.longestName() : "the command",
                        argument.originalStringValues().stream().distinct().toList());
            }
        }
    }

    private void requireDistinctNames(String flag, List<String> pairs) {
        Set<String> names = new HashSet<>();
        for (String pair : pairs) {
            String name = pair.split("=", 2)[0];
            if (!names.add(name)) {
                throw misuse(flag + " names '" + name + "' twice, and only one value can count");
            }
        }
    }

    private ParameterException misuse(String what) {
        return new ParameterException(parsed.commandSpec().commandLine(), what);
    }
}
