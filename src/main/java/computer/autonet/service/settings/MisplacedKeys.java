package computer.autonet.service.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the keys of a file that are outside {@code autonet { }} and that nothing would read (NODE-07). */
final class MisplacedKeys {
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??([^}]+)}");

    private MisplacedKeys() {}

    /**
     * Allows the settings of libraries, and keys that the file itself refers to: variables, and blocks such as dispatchers.
     * Several nodes may share a list of variables, so a file that uses some may leave others unused.
     *
     * @param written the file before its substitutions are resolved
     * @param resolved the same afterwards; only then can a block that extends a variable be listed
     * @throws UserError naming each other key and its line
     */
    static void refuse(Config written, Config resolved) {
        String text = written.root().render(ConfigRenderOptions.concise());
        Set<String> variables = SUBSTITUTION
                .matcher(text)
                .results()
                .map(found -> found.group(1).replace("\"", ""))
                .collect(Collectors.toSet());
        ConfigObject libraries = ConfigFactory.parseResources("reference.conf").root();
        Set<String> settings = Setting.all().stream().map(Setting::key).collect(Collectors.toSet());
        boolean definesVariables = variables.stream()
                .map(name -> name.split("\\.", 2)[0])
                .anyMatch(root -> !root.equals("autonet")
                        && !libraries.containsKey(root)
                        && written.root().containsKey(root));
        List<String> misplaced = new ArrayList<>();
        for (Map.Entry<String, ConfigValue> entry : resolved.entrySet()) {
            String key = entry.getKey();
            List<String> path = ConfigUtil.splitPath(key);
            String root = path.get(0);
            if (root.equals("autonet")
                    || variables.stream().anyMatch(name -> (String.join(".", path) + ".").startsWith(name + "."))) {
                continue;
            }
            boolean unread = libraries.containsKey(root)
                    ? path.contains("autonet") || settings.contains(String.join(".", path.subList(1, path.size())))
                    : settings.contains(key)
                            || !(isNamedByLibrary(written, root)
                                    || (definesVariables && !resemblesSetting(path, settings)));
            if (unread) {
                misplaced.add(key + " (" + entry.getValue().origin().description() + ")");
            }
        }
        if (!misplaced.isEmpty()) {
            Collections.sort(misplaced);
            throw new UserError(
                    "CONFIG_INVALID",
                    "nothing reads " + String.join(", ", misplaced),
                    "move it into the top-level block autonet { } with no quotes around the key, or remove it");
        }
    }

    private static boolean isNamedByLibrary(Config written, String block) {
        String text = written.root().withoutKey("autonet").render(ConfigRenderOptions.concise());
        return text.contains(":\"" + block + "\"") || text.contains(":\"" + block + ".");
    }

    /** Whether the key is in a group of settings, ends with a setting's name, or is the end of one. */
    private static boolean resemblesSetting(List<String> path, Set<String> settings) {
        String key = words(String.join(".", path));
        return key.startsWith(".autonet")
                || settings.stream()
                        .anyMatch(setting -> setting.startsWith(path.get(0) + ".")
                                || (setting.contains(".") && key.endsWith(words(setting)))
                                || words(setting).endsWith(key));
    }

    private static String words(String key) {
        return "." + key.toLowerCase(Locale.ROOT).replaceAll("[-_]", ".");
    }
}
