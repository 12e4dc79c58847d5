package computer.autonet.terminal;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Rewrites a command line so that a base64url id that starts with a hyphen is not parsed as flags. */
public final class HyphenatedIds {
    /** 32 bytes in base64url; no option is so long. */
    private static final Pattern ID = Pattern.compile("-[A-Za-z0-9_-]{42}");

    private HyphenatedIds() {}

    /** Attaches such an id to its flag. If it is positional, it moves behind {@code --} with the positionals after it. */
    public static String[] protect(CommandLine root, String... arguments) {
        CommandLine command = root;
        List<String> front = new ArrayList<>();
        List<String> back = new ArrayList<>();
        Iterator<String> words = List.of(arguments).iterator();
        while (words.hasNext()) {
            String word = words.next();
            OptionSpec option = command.getCommandSpec().optionsMap().get(word);
            if (word.equals("--")) {
                words.forEachRemaining(back::add);
            } else if (option != null && option.arity().min() > 0 && words.hasNext()) {
                String value = words.next();
                front.addAll(ID.matcher(value).matches() ? List.of(word + "=" + value) : List.of(word, value));
            } else if (ID.matcher(word).matches() || (!back.isEmpty() && !word.startsWith("-"))) {
                back.add(word);
            } else {
                front.add(word);
                command = command.getSubcommands().getOrDefault(word, command);
            }
        }
        if (!back.isEmpty()) {
            front.add("--");
            front.addAll(back);
        }
        return front.toArray(String[]::new);
    }
}
