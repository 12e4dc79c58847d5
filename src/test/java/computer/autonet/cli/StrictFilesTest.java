package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.CharterFile;
import computer.autonet.cli.governance.PlanFile;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.CommandJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All JSON that users write is read by one strict reader: nothing is guessed, and errors name the line. */
class StrictFilesTest {
    @TempDir
    Path temp;

    private void read(String what, String text) throws IOException {
        Path file = Files.writeString(temp.resolve("written.json"), text);
        switch (what) {
            case "problem" -> PlanFile.read(file);
            case "charter" ->
                CharterFile.read(file.toString(), Map.of())
                        .charter(
                                name -> new Identity(Hash.digest(name)),
                                (kind, id) -> new ProcessId(kind, Hash.digest(id)));

            default -> CommandJson.command(Kind.SOLVER, "Declare", text);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        problem | {"title": "x",~"title": "y"}                          | 'title' occurs twice (line 2
        problem | {"title": "x"}~{}                                     | unexpected content after the JSON value (line 2
        problem | {"pieces":~[{"title": "y", "reward": null}]}          | null is not allowed (line 2 column 31, pieces[0].reward)
        problem | {"goal": {~"most": "abc"}}                            | 'abc' is no value of this kind: write it as in 64 (line 2
        problem | {"goal": {"most": 1.5}}                               | '1.5' is no value of this kind
        problem | {~~"stake": true}                                     | 'true' is no amount: write a decimal number with at most 18 decimals, such as 12.5 (line 3
        problem | {"title": 5}                                          | expected a string (line 1
        problem | {"title": "x", "pieces": {"title": "y"}}              | expected a list (line 1
        problem | {"title": "x", "pieces": [{"needs": ["first"]}]}      | 'first' is no value of this kind
        problem | {"title": "x", "teams": 4294967299,~"pieces": [{"title": "y"}]}| 2147483647 teams
        problem | {"goal": {"limits": [{~"wihtin": 5}]}}                | there is no field 'wihtin', only [weights, within] (line 2
        charter | {"electorate": "named",~"electorate": "stakers"}      | 'electorate' occurs twice (line 2
        charter | {"electorate": "named"} {}                            | unexpected content after the JSON value (line 1
        charter | {"electorate": "named",~"topics": 5}                  | expected a list (line 2
        charter | {"electorate": "named",~"topics": ["a", ["b"]]}       | expected a string (line 2
        charter | {"electorate": "named",~"spending": {"ATN": []}}      | expected a single value (line 2
        charter | {"electorate": "named",~"delegation": "yes"}          | 'yes' is neither true nor false (line 2
        charter | {"electorate": "named",~"delay": 7}                   | '7' is no value of this kind: write it as in 7d
        act     | {"capacity": 1,~"capacity": 2}                        | 'capacity' occurs twice (line 2
        act     | {"capacity": 1} {"capacity": 2}                       | unexpected content after the JSON value (line 1
        act     | {"capacity": null}                                    | null is not allowed (line 1
        """)
    void nothingIsGuessed(String what, String text, String error) {
        assertThatThrownBy(() -> read(what, text.replace('~', '\n')))
                .isInstanceOf(CliException.class)
                .hasMessageContaining(error);
    }

    @Test
    void numbersMayStandInQuotes() throws IOException {
        Path file = Files.writeString(
                temp.resolve("written.json"), "{\"title\": \"x\", \"teams\": \"5\", \"pieces\": [{\"title\": \"y\"}]}");
        assertThat(PlanFile.read(file).terms().teams()).isEqualTo(5);
    }
}
