package computer.autonet.cli.progress;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintStream;

/** Progress for a program that drives the command: one JSON object per line, with a type and a text (CLI-20). */
final class JsonProgress {

    private JsonProgress() {}

    static boolean isRequested() {
        return "json".equals(System.getenv("AUTONET_PROGRESS"));
    }

    static void line(PrintStream out, String text) {
        out.println(event("line", text));
    }

    static void warning(PrintStream out, String text) {
        out.println(event("warning", text));
    }

    static void status(PrintStream out, String text) {
        out.println(event("status", text));
    }

    private static String event(String type, String text) {
        return JSON.createObjectNode().put("type", type).put("text", text).toString();
    }

    /** Exits from another thread, because the caller holds the screen's lock, which a shutdown hook needs. */
    static void exitUnread() {
        DaemonThreads.start("autonet-unread", () -> System.exit(OutputOptions.UNREAD));
    }
}
