package computer.autonet.service.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Paths that start at the folder of the settings file that contains them (NODE-25). A HOCON substitution cannot express this,
 * because it has one value for a file and all its includes.
 */
public final class LocalPaths {
    private static final String HERE = "{here}/";

    private LocalPaths() {}

    /** The HOCON value that names this file in the settings file's folder. */
    public static String quote(String name) {
        return ConfigUtil.quoteString(HERE + name);
    }

    /** @param file used for a value that is joined from several files */
    static Config resolve(Config settings, Path file) throws IOException {
        Config resolved = settings;
        for (Map.Entry<String, ConfigValue> entry : settings.entrySet()) {
            ConfigValue value = entry.getValue();
            if (value.atKey("value").isResolved()
                    && value.unwrapped() instanceof String text
                    && text.startsWith(HERE)) {
                String origin = value.origin().filename();
                Path path = WholeFile.behindLinks(origin == null ? file : Path.of(origin))
                        .toAbsolutePath()
                        .resolveSibling(text.substring(HERE.length()));
                resolved = resolved.withValue(
                        entry.getKey(),
                        ConfigValueFactory.fromAnyRef(path.toString()).withOrigin(value.origin()));
            }
        }
        return resolved;
    }
}
