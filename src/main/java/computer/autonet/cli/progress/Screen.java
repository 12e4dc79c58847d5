package computer.autonet.cli.progress;

import static computer.autonet.terminal.output.PhaseLine.CLEAR_ROW;
import static computer.autonet.terminal.output.PhaseLine.COLUMNS;

import computer.autonet.api.Progress;
import computer.autonet.base.TerminalText;
import computer.autonet.terminal.output.PhaseLine;
import java.io.PrintStream;
import java.util.Locale;

/** What a demo shows while it runs: on a terminal a line that lives below the others, elsewhere a line per round. */
public final class Screen {

    private static final String DIM = "\u001b[2m";
    private static final String PLAIN = "\u001b[0m";

    private static final int MAX_QUIET_SECONDS = 10;

    private final PrintStream out;
    private final boolean live;
    private final boolean json;
    private final Runnable unread;

    /** The living line must fit in one row, else clearing it would leave a part behind. */
    private final int width;

    private final long startedNanos = System.nanoTime();
    private String status = "";
    private boolean closed;
    private String activity = "";
    private int quietSeconds;

    /** @param unread runs once when nobody reads the output any more, as behind {@code | head} */
    public Screen(PrintStream out, boolean live, Runnable unread) {
        this(out, live, unread, COLUMNS);
    }

    /** @param columns of the terminal */
    public Screen(PrintStream out, boolean live, Runnable unread, int columns) {
        this(out, live, false, unread, columns);
    }

    private Screen(PrintStream out, boolean live, boolean json, Runnable unread, int columns) {
        this.out = out;
        this.json = json;
        this.live = live;
        this.unread = unread;
        this.width = columns - 1;
    }

    /** The screen of a command: on {@code out}, or as JSON on standard error if {@code AUTONET_PROGRESS} asks for it. */
    public static Screen forCommand(PrintStream out) {
        return JsonProgress.isRequested()
                ? json(System.err, JsonProgress::exitUnread)
                : new Screen(out, Boolean.getBoolean("autonet.terminal"), () -> {});
    }

    static Screen json(PrintStream out, Runnable unread) {
        return new Screen(out, false, true, unread, COLUMNS);
    }

    /** Shows an event of the library. */
    public synchronized void show(Progress event) {
        if (event instanceof Progress.Status) {
            if (event.text().isEmpty()) {
                endStatus();
            } else {
                status("%s", event.text());
            }
        } else if (json && !closed && event instanceof Progress.Warning warning) {
            JsonProgress.warning(out, TerminalText.escape(warning.message()));
            checkReader();
        } else {
            note(event.text());
        }
    }

    /** A line that stays. */
    public synchronized void line(String format, Object... values) {
        if (closed) {
            return;
        }
        quietSeconds = 0;
        clear();
        if (json) {
            JsonProgress.line(out, escaped(format, values));
        } else {
            out.println(escaped(format, values));
        }
        redraw();
        checkReader();
    }

    private void checkReader() {
        if (out.checkError()) {
            closed = true;
            unread.run();
        }
    }

    /** A line without format specifiers. */
    public void note(String text) {
        line("%s", text);
    }

    /** A line that stays, on a terminal only: what would be too much in a file. */
    public synchronized void detail(String format, Object... values) {
        if (live && !closed) {
            clear();
            out.println(DIM + escaped(format, values) + PLAIN);
            redraw();
        }
    }

    /** The current activity; replaces the previous one. Prints nothing without a terminal. */
    public synchronized void status(String format, Object... values) {
        activity = escaped(format, values);
        if (live && !closed) {
            clear();
            long seconds = (System.nanoTime() - startedNanos) / 1_000_000_000;
            String text = String.format(Locale.ROOT, "%3d s  ", seconds) + activity;
            status = PhaseLine.fit(text, width);
            redraw();
        }
    }

    /** Called once a second: advances the clock on a terminal, and elsewhere reports the activity to {@code log} after a silence. */
    synchronized void tick(PrintStream log) {
        if (json && !closed) {
            // Also without an activity, so that a reader that has ended is noticed.
            JsonProgress.status(out, activity);
            checkReader();
            return;
        }
        if (closed || activity.isEmpty()) {
            return;
        }
        if (live) {
            status("%s", activity);
        } else if (++quietSeconds >= MAX_QUIET_SECONDS) {
            quietSeconds = 0;
            log.println("... " + activity);
        }
    }

    public synchronized void endStatus() {
        activity = "";
        clear();
        status = "";
        out.flush();
    }

    /** Shows nothing more, whatever is still in progress. */
    public synchronized void close() {
        endStatus();
        closed = true;
    }

    private void clear() {
        if (live && !status.isEmpty()) {
            out.print(CLEAR_ROW);
        }
    }

    private void redraw() {
        if (live && !status.isEmpty()) {
            out.print(DIM + status + PLAIN);
        }
        out.flush();
    }

    /** CLI-09: values may come from users' files or from a stranger's project. */
    private static String escaped(String format, Object... values) {
        return TerminalText.escape(String.format(Locale.ROOT, format, values));
    }
}
