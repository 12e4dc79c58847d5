package computer.autonet.cli.progress;

import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.output.PhaseLine;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps a {@link Screen} saying what a command is waiting for. */
public final class ProgressTicker implements AutoCloseable {
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("autonet-progress"));

    /** Without a terminal, the reports go to {@code log}. */
    public ProgressTicker(Screen screen, PrintStream log) {
        PrintStream target =
                PhaseLine.LOGS ? log : new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        var unused = timer.scheduleWithFixedDelay(() -> screen.tick(target), 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
