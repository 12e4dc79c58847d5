package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.support.Cores;
import computer.autonet.support.UserError;
import picocli.CommandLine.Option;

/** The {@code --threads} of a command that computes against a deadline. */
final class ThreadsOption {
    private static final int MAX_THREADS = 64;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads for models; results do not depend on them (default: the cores, up to 8).")
    int threads = Cores.DEFAULT_THREADS;

    int count() {
        return checked(threads);
    }

    /** A node's setting, in which 0 stands for the default. */
    static int of(Config config) {
        int set = config.getInt("autonet.threads");
        return set == 0 ? Cores.DEFAULT_THREADS : checked(set);
    }

    private static int checked(int count) {
        if (count < 1 || count > MAX_THREADS) {
            throw new UserError("FLAG_INVALID", "--threads " + count + " is out of range", "give 1 to " + MAX_THREADS);
        }
        return count;
    }
}
