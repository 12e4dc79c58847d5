package computer.autonet.support;

/**
 * Locates the default configuration. Logback and Pekko read the root of the class path for the whole JVM, so only the program's
 * {@code lib/program-defaults.jar} has files there, where operators can include and extend them. In another application, Autonet
 * reads the private copies in {@code autonet.jar}.
 */
public final class ProgramDefaults {
    private static final boolean INSTALLED =
            ProgramDefaults.class.getClassLoader().getResource("autonet-defaults.txt") != null;

    private ProgramDefaults() {}

    /** False if Autonet is a dependency of another application, which then owns the logging and the root of the class path. */
    public static boolean installed() {
        return INSTALLED;
    }

    /** The resource name of a file such as {@code cluster.conf}. */
    public static String resource(String file) {
        return INSTALLED ? file : "computer/autonet/defaults/" + file;
    }
}
