package computer.autonet.terminal.output;

import computer.autonet.base.TerminalText;
import computer.autonet.support.Activity;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Shows a command's long phases on stderr: in one row of a terminal, and elsewhere as a line every ten seconds (CLI-23). */
public final class PhaseLine implements Consumer<Activity> {
    /** The terminal's width. */
    public static final int COLUMNS = Integer.getInteger("autonet.columns", 80);

    /** Erases the cursor's row. */
    public static final String CLEAR_ROW = "\r\u001b[2K";

    /** False if the user wants no periodic lines, or only JSON, on stderr. */
    public static final boolean LOGS = logs(System.getenv().getOrDefault("AUTONET_PROGRESS", ""));

    private static final boolean ON_TERMINAL = Boolean.getBoolean("autonet.terminal.stderr");
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final PrintWriter err;
    private final boolean live;
    private final LongSupplier clockNanos;
    private long loggedNanos;

    public PhaseLine(PrintWriter err) {
        this(err, System::nanoTime);
    }

    PhaseLine(PrintWriter err, LongSupplier clockNanos) {
        this(ON_TERMINAL || LOGS ? err : new PrintWriter(Writer.nullWriter()), ON_TERMINAL, clockNanos);
    }

    PhaseLine(PrintWriter err, boolean live, LongSupplier clockNanos) {
        this.err = err;
        this.live = live;
        this.clockNanos = clockNanos;
        this.loggedNanos = clockNanos.getAsLong();
    }

    private static boolean logs(String setting) {
        return !setting.equals("quiet") && !setting.equals("json");
    }

    /** Precedes any other line on stderr, because a phase may occupy its row. */
    public static String clearing() {
        return ON_TERMINAL ? CLEAR_ROW : "";
    }

    /** Cuts a status to one row. A count and time left at its end are kept, and the middle is cut instead. */
    public static String fit(String status, int width) {
        if (status.length() <= width) {
            return status;
        }
        String end = "..." + status.substring(status.lastIndexOf(':') + 1);
        return status.endsWith(" left") && end.length() < width
                ? status.substring(0, width - end.length()) + end
                : status.substring(0, width);
    }

    @Override
    public void accept(Activity activity) {
        String text = TerminalText.escape(activity.text());
        if (live) {
            err.print(CLEAR_ROW + fit(text, COLUMNS - 1));
        } else if (!text.isEmpty() && clockNanos.getAsLong() - loggedNanos >= LOG_INTERVAL_NANOS) {
            loggedNanos = clockNanos.getAsLong();
            err.println("... " + text);
        }
        err.flush();
    }
}
