package computer.autonet.adapter.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognises the AppArmor restriction of user namespaces that Ubuntu 24.04 enables by default. */
final class AppArmor {
    static final Path SETTING = Path.of("/proc/sys/kernel/apparmor_restrict_unprivileged_userns");

    private static final Pattern DENIED = Pattern.compile("Permission denied|Operation not permitted|No permissions");

    private AppArmor() {}

    /**
     * How to install a profile for {@code bwrap}, if the restriction is on and can explain the failure.
     *
     * @param failure what {@code bwrap} printed
     */
    static Optional<String> remedy(Path setting, Path bwrap, String failure) {
        try {
            if (!DENIED.matcher(failure).find() || !Files.readAllLines(setting).contains("1")) {
                return Optional.empty();
            }
            // AppArmor attaches a profile to the path after links are resolved.
            return Optional.of("as root, write 'abi <abi/4.0>, profile bwrap \"" + bwrap.toRealPath()
                    + "\" flags=(unconfined) { userns, }' to /etc/apparmor.d/bwrap and run"
                    + " apparmor_parser -r /etc/apparmor.d/bwrap; a container must also allow user namespaces"
                    + " (see docs/network/cloud.md)");
        } catch (IOException noSuchSetting) {
            return Optional.empty();
        }
    }
}
