package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The commands and flags on the page that leads from tasks to commands exist. */
class TasksPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final CommandLine AUTONET = Main.line();

    @Test
    void everyCommandAndFlagOnThePageExists() throws IOException {
        List<String> commands = Files.readAllLines(Path.of("docs/tasks.md")).stream()
                .filter(line -> line.startsWith("| "))
                .flatMap(row -> CODE.matcher(row.split("\\|", -1)[2]).results())
                .map(code -> code.group(1))
                // Calls in Python and Java are no commands.
                .filter(code -> !code.endsWith(")"))
                .toList();

        assertThat(commands).hasSizeGreaterThan(40);
        assertThat(commands.stream().flatMap(TasksPageTest::unknownWords)).isEmpty();
    }

    @Test
    void aRenamedCommandOrFlagIsFound() {
        assertThat(unknownWords("learn data.csv")).containsExactly("learn in: learn data.csv");
        assertThat(unknownWords("blob send FILE")).containsExactly("send in: blob send FILE");
        assertThat(unknownWords("train --lable y")).containsExactly("--lable in: train --lable y");
    }

    private static Stream<String> unknownWords(String text) {
        CommandLine command = AUTONET;
        List<String> unknown = new ArrayList<>();
        for (String word : text.split(" ", -1)) {
            CommandLine subcommand = command.getSubcommands().get(word);
            if (subcommand != null) {
                command = subcommand;
            } else if (word.startsWith("--")) {
                if (command.getCommandSpec().findOption(word) == null) {
                    unknown.add(word + " in: " + text);
                }
            } else if (!command.getSubcommands().isEmpty()) {
                return Stream.of(word + " in: " + text);
            }
        }
        return unknown.stream();
    }
}
