package computer.autonet.terminal;

import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Lets {@code --label=-height} name a column (CLI-21). By default picocli refuses a value that starts like a flag, even
 * after {@code =}.
 */
public final class AttachedValues {
    private AttachedValues() {}

    /** picocli has one switch for all options, so it is set only if no option could take the next flag as its value. */
    public static void allow(CommandLine root, String... arguments) {
        CommandLine command = root;
        boolean needed = false;
        boolean safe = true;
        for (String word : arguments) {
            String[] parts = word.split("=", 2);
            OptionSpec option = command.getCommandSpec().optionsMap().get(parts[0]);
            if (option == null) {
                command = command.getSubcommands().getOrDefault(word, command);
            } else {
                boolean attached = parts.length == 2;
                needed |= attached && parts[1].startsWith("-");
                safe &= option.arity().max() <= (attached ? 1 : 0);
            }
        }
        root.setAllowOptionsAsOptionParameters(needed && safe);
    }
}
