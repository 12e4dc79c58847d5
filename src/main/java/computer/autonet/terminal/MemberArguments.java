package computer.autonet.terminal;

import computer.autonet.base.Identity;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Resolves the values of {@code --member}: addresses, keystore names and files of addresses (CLI-31). */
public final class MemberArguments {
    /** No name or address looks like this. */
    private static final Pattern PATH = Pattern.compile("^@|[/\\\\]");

    private static final Pattern EXTENSION = Pattern.compile("(?i)\\.(txt|csv|tsv|members)$");

    /** The codes for an absent name or keystore. Commands and the Java API throw them as different types. */
    private static final Pattern NO_SUCH_KEY =
            Pattern.compile("^(NAME_UNKNOWN|NAME_INVALID|FILE_MISSING|FLAG_MISSING):");

    private MemberArguments() {}

    /**
     * The members in the order given, each once.
     *
     * @param keys resolves an address or a keystore name
     */
    public static List<Identity> resolve(List<String> values, Function<String, Identity> keys) {
        return values.stream()
                .flatMap(value -> resolve(value, keys).stream())
                .distinct()
                .toList();
    }

    /** A key comes before a file of the same name, so that a stray file cannot replace a member. */
    private static List<Identity> resolve(String value, Function<String, Identity> keys) {
        if (!PATH.matcher(value).find()) {
            try {
                return List.of(keys.apply(value));
            } catch (RuntimeException e) {
                boolean meansFile =
                        new File(value).isFile() || EXTENSION.matcher(value).find();
                if (!meansFile
                        || !NO_SUCH_KEY.matcher(String.valueOf(e.getMessage())).find()) {
                    throw e;
                }
            }
        }
        try {
            return AddressFile.read(Path.of(value.replaceFirst("^@", "")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
