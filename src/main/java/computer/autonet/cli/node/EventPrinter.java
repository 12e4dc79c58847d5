package computer.autonet.cli.node;

import computer.autonet.service.work.ConsoleEvent;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Consumer;

/** Prints the events of a node or worker, each as one line of text or one JSON object. */
public record EventPrinter(OutputOptions output) implements Consumer<ConsoleEvent> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    @Override
    public void accept(ConsoleEvent event) {
        String time = LocalTime.ofInstant(event.time(), ZoneId.systemDefault()).format(TIME);
        Report json = new Report().with("time", event.time().toString()).with("event", event.name());
        event.fields().forEach(json::with);
        output.line(line(event.word(), (time + "  " + event.text()).stripTrailing()), json);
    }

    /** What holds as long as the node runs, such as an address. Only for people. */
    void fact(String word, String text) {
        output.line(line(word, text), new Report());
    }

    private static String line(String word, String text) {
        return String.format("%-10s %s", word, text);
    }
}
