package computer.autonet.app.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a demo prints, with the parts left out in which two runs of different length differ. */
final class ShownDemo {
    private static final Pattern OUTPUT = Pattern.compile("```\n(Autonet demo: .*?\n)```\n", Pattern.DOTALL);
    private static final Pattern ROUND = Pattern.compile(" +\\d+ +\\d+\\.\\d\\d% .*");
    private static final Pattern PARTICIPANT = Pattern.compile("[a-z]+-\\d+ .*\\d\\.\\d{4}");

    private ShownDemo() {}

    /** The one in docs/demo.md. */
    static String inGuide() throws IOException {
        Matcher block = OUTPUT.matcher(Files.readString(Path.of("docs/demo.md")));
        if (!block.find()) {
            throw new AssertionError("docs/demo.md shows no demo");
        }
        return block.group(1).replaceAll("\\.autonet/demo-\\d+-\\d+", "FOLDER").replace("./autonet", "autonet");
    }

    /** Its rounds as they were shown, to the last digit. */
    static List<String> rounds(String shown) {
        return shown.lines().filter(ROUND.asMatchPredicate()).toList();
    }

    /** All of it but what differs between two runs of a seed: ports, times, and the counts of the log. */
    static String ofTheSeed(String shown) {
        return shown.replaceAll("(?m)(gateway |http://)127\\.0\\.0\\.1:\\d+", "$1ADDRESS")
                .replaceAll("(?m)^(log|time) +\\d.*$", "$1")
                .replaceAll("export-[\\d-]+", "export");
    }

    /** Words, columns and their order, without values. */
    static List<String> form(String shown) {
        List<String> forms = new ArrayList<>();
        for (String line : shown.lines().toList()) {
            String form =
                    ROUND.matcher(line).matches() || PARTICIPANT.matcher(line).matches()
                            ? ends(line)
                            : line.replaceAll("[0-9a-f]{8,}", "HEX")
                                    .replaceAll("\\d+(\\.\\d+)?", "0")
                                    .replaceAll("( +0: +0%)+", " 0: 0%");
            boolean goesOn = form.equals(" 0: 0%") || !forms.isEmpty() && form.equals(forms.get(forms.size() - 1));
            if (!goesOn) {
                forms.add(form);
            }
        }
        return forms;
    }

    /** Where the columns of a table's row end. */
    private static String ends(String row) {
        return row.replaceFirst(" \\((not averaged|rejected): .*\\)", "")
                .replaceAll("\\S(?=\\S)", " ")
                .replaceAll("\\S", "|");
    }
}
