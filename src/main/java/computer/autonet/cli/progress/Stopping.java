package computer.autonet.cli.progress;

import computer.autonet.service.log.TerminalLog;
import java.io.PrintStream;
import java.util.function.Supplier;

/** Prints how to continue when the demo is stopped from outside. */
public final class Stopping implements AutoCloseable {
    private final Thread hook;
    private volatile boolean begun;

    /** @param farewell asked when the program is told to stop */
    public Stopping(PrintStream out, Supplier<String> farewell) {
        hook = new Thread(
                () -> {
                    begun = true;
                    TerminalLog.silenceLibraries();
                    out.println();
                    out.println(farewell.get());
                    out.flush();
                },
                "autonet-stopping");
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** The program is going down; what fails from now on fails for that reason. */
    public boolean begun() {
        return begun;
    }

    @Override
    public void close() {
        if (!begun) {
            Runtime.getRuntime().removeShutdownHook(hook);
        }
    }
}
