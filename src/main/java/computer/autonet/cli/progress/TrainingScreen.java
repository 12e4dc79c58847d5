package computer.autonet.cli.progress;

import computer.autonet.api.Progress;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintStream;
import java.util.function.Consumer;
import java.util.function.Function;

/** Shows a training of the library on the terminal. */
public final class TrainingScreen {
    private static final int INTERRUPTED = 130;

    private TrainingScreen() {}

    /**
     * Returns the exit status.
     *
     * @param advice follows the message after Ctrl-C
     * @param training returns its JSON result
     */
    public static int show(OutputOptions output, String advice, Function<Consumer<Progress>, String> training) {
        System.setProperty("autonet.terminal.level", "ERROR");
        Screen screen = Screen.forCommand(output.json() ? System.err : System.out);
        PrintStream errors = System.err;
        try (var ticker = new ProgressTicker(screen, errors);
                var stopping = new Stopping(errors, () -> {
                    screen.close();
                    return "stopped; run the same command to continue" + advice;
                })) {
            try {
                String json = training.apply(event -> {
                    if (event instanceof Progress.Funded) {
                        output.printNotes();
                    }
                    screen.show(event);
                });
                output.printNotes();
                if (output.json()) {
                    output.raw(json + System.lineSeparator());
                }
                return 0;
            } catch (RuntimeException e) {
                if (stopping.begun()) {
                    return INTERRUPTED;
                }
                throw e;
            } finally {
                screen.close();
            }
        }
    }
}
