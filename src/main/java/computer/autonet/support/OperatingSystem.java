package computer.autonet.support;

/** The operating systems that the program tells apart (docs/install.md). */
public enum OperatingSystem {
    LINUX,
    MACOS,
    WINDOWS,
    OTHER;

    public static final OperatingSystem CURRENT = named(System.getProperty("os.name"));

    private static OperatingSystem named(String name) {
        if (name.startsWith("Windows")) {
            return WINDOWS;
        }
        if (name.startsWith("Mac")) {
            return MACOS;
        }
        return name.equals("Linux") ? LINUX : OTHER;
    }

    public static boolean isWindows() {
        return CURRENT == WINDOWS;
    }

    /** Like {@link #requireLinux}, for a feature that any POSIX system may try. */
    public void requirePosix(String feature) {
        if (this == WINDOWS) {
            requireLinux(feature);
        }
    }

    /** Throws on every other system. Call it before the feature asks for or writes anything. */
    public void requireLinux(String feature) {
        if (this != LINUX) {
            throw new UserError(
                    "LINUX_REQUIRED",
                    feature + " needs Linux",
                    "run this command on a Linux machine or in " + (this == WINDOWS ? "WSL 2" : "a virtual machine"));
        }
    }
}
