package computer.autonet.service.log;

import computer.autonet.support.ProgramDefaults;
import java.nio.file.Path;

/** Writes {@code node.log} in the data directory, including library warnings that the terminal omits. */
public final class LogFile implements AutoCloseable {
    private final Runnable stop;

    private LogFile(Runnable stop) {
        this.stop = stop;
    }

    /** Inside another application there is no file: the node logs wherever that application does. */
    public static LogFile open(Path dataDir, LogOptions options) {
        return new LogFile(ProgramDefaults.installed() ? new LogbackAppenders(options).toFile(dataDir) : () -> {});
    }

    @Override
    public void close() {
        stop.run();
    }
}
