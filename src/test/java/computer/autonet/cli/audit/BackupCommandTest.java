package computer.autonet.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.cli.AtAShell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class BackupCommandTest extends AtAShell {
    @Test
    void whatBreaksOffLeavesNothing() {
        Path kept = temp.resolve("kept");
        for (String[] command : new String[][] {{"backup"}, {"spore", "make"}}) {
            String[] line = new String[command.length + 4];
            System.arraycopy(command, 0, line, 0, command.length);
            System.arraycopy(
                    new String[] {"--gateway", "127.0.0.1:1", "--out", kept.resolve("one") + ""},
                    0,
                    line,
                    command.length,
                    4);
            assertThat(shell.runOverGrpc(line).exit()).isEqualTo(1);
            assertThat(kept).isEmptyDirectory();
        }
    }
}
