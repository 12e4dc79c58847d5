package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.project.ModelCommandsTest;
import computer.autonet.ml.data.DataSets;
import computer.autonet.port.training.GreyImages;
import computer.autonet.protocol.problem.ProblemState;
import computer.autonet.testkit.Recounted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Problems from the command line: posed, entered and solved. */
class ProblemCommandsTest extends AtAShell {
    private static final List<String> TEAMS = List.of("north", "south", "west");

    private JsonNode shown(String problem) {
        return ok("problem", "show", problem, "--json").json();
    }

    private void prepare(List<String> teams) {
        enrolCommittee();
        teams.forEach(this::welcome);
    }

    private void untilTeamsWork(String problem) {
        until("work until", "problem", "show", problem);
    }

    private String balance(String team) {
        return ok("account", "show", team, "--json").json().get("balance").asText();
    }

    /** A program, a trained model and a member look for the best way to pack; one more has not put anything on that skill. */
    @Test
    void problem08Problem09AProgramAndAModelAnswerAndTheBestIsPaid() throws IOException {
        List<String> all = List.of("north", "south", "west", "east");
        prepare(all);
        Path file = temp.resolve("pack.json");
        Files.writeString(file, """
            {"title": "Pack", "stake": "2", "reducer": "best",
             "goal": {"most": 1, "worth": [60, 100, 120], "limits": [{"weights": [10, 20, 30], "within": 50}],
                      "known": [1, 1, 0]},
             "pieces": [{"title": "all", "text": "What is worth most?", "size": 3, "reward": "1", "skill": "packing"}]}
            """);
        String problem = ok("problem", "create", file.toString(), "--as", "bob", "--json")
                .json()
                .get("problem")
                .asText();
        assertThat(shell.run("problem", "enter", problem, "20", "--skill", "law=5", "--as", "east")
                        .err())
                .startsWith("INVALID_ARGUMENT: ")
                .contains("take some of [packing]");
        assertThat(shell.run("problem", "enter", problem, "20", "--skill", "packing=21", "--as", "east")
                        .err())
                .startsWith("STAKE_TOO_LOW: ");
        ok("problem", "enter", problem, "90", "--as", "east");
        for (String team : TEAMS) {
            ok("problem", "enter", problem, "20", "--skill", "packing=15", "--as", team);
        }
        untilTeamsWork(problem);
        assertThat(shell.run("problem", "answer", problem, "0,1,1", "--as", "east")
                        .err())
                .startsWith("NO_PIECE: ");

        Path source = Files.writeString(temp.resolve("solver.lua"), """
            Handlers.add('solve', 'Solve', function(m)
              local goal = require('json').decode(m.Data).goal
              local best, found = -1, nil
              for i = 0, 7 do
                local x, worth, weight = {i % 2, (i // 2) % 2, i // 4}, 0, 0
                for k = 1, 3 do
                  worth = worth + x[k] * goal.worth[k]
                  weight = weight + x[k] * goal.limits[1].weights[k]
                end
                if weight <= goal.limits[1].within and worth > best then best, found = worth, x end
              end
              m.reply({Data = table.concat(found, ',')})
            end)
            """);
        String program = ok("program", "spawn", source.toString(), "--as", "alice", "--json")
                .json()
                .get("program")
                .asText();
        String project = project();
        ModelCommandsTest.publish(shell, project);
        Path rows = Files.writeString(
                temp.resolve("rows.csv"),
                "0,1" + ",0".repeat(62) + "\n" + "1" + ",0".repeat(63) + "\n" + "0,1" + ",0".repeat(62) + "\n");
        assertThat(shell.run("problem", "answer", problem, "--model", project, "--as", "south")
                        .err())
                .startsWith("OPTIONS_INVALID: ");
        assertThat(shell.run("problem", "answer", problem, "1,1", "--as", "west")
                        .err())
                .startsWith("NUMBERS_INVALID: ")
                .contains("wants 3");
        assertThat(ok("problem", "answer", problem, "--program", program, "--as", "north")
                        .out())
                .contains("0,1,1");
        assertThat(ok("problem", "answer", problem, "--model", project, "--input", rows.toString(), "--as", "south")
                        .out())
                .contains("1,0,1");
        ok("problem", "answer", problem, "1,1,0", "--as", "west");
        ok("problem", "answer", problem, "0,1,1", "--as", "north");
        ok("problem", "answer", problem, "1,0,1", "--as", "south");
        ok("problem", "answer", problem, "1,1,0", "--as", "west");
        assertThat(shown(problem).get("result").asText()).isEqualTo("0,1,1");
        assertThat(all.stream().map(this::balance)).containsExactly("103", "100", "100", "100");
    }

    @Test
    void problem02Problem03Problem04TeamsSolveAProblemAndOneThatIsWrongPaysForIt() throws IOException {
        prepare(TEAMS);
        Path file = temp.resolve("sums.json");
        Files.writeString(file, """
            {"title": "Sums", "stake": "2", "reducer": "sum",
             "pieces": [{"title": "1 to 10", "text": "Add them up.", "size": 2, "reward": "1"}]}
            """);
        String problem = ok("problem", "create", file.toString(), "--as", "bob", "--json")
                .json()
                .get("problem")
                .asText();
        assertThat(ok("problem", "list").out()).contains("Sums", "0 of 1");
        assertThat(shell.run("problem", "enter", problem, "1", "--as", "north").err())
                .startsWith("STAKE_TOO_LOW: ");
        for (String team : TEAMS) {
            ok("problem", "enter", problem, "20", "--as", team);
        }
        assertThat(shell.run("problem", "answer", problem, "5,5", "--as", "north")
                        .err())
                .startsWith("NO_PIECE: ");
        untilTeamsWork(problem);
        Path numbers = temp.resolve("numbers.txt");
        Files.writeString(numbers, "55\n-3\n");
        assertThat(shell.run("problem", "enter", problem, "20", "--as", "bob").err())
                .as("the problem is bob's own")
                .contains("problem is your own");
        for (String phase : List.of("sealed", "opened")) {
            if (phase.equals("opened")) {
                assertThat(shell.run("problem", "answer", problem, "55,-3", "--as", "west")
                                .err())
                        .startsWith("COMMITMENT_MISMATCH: ");
            }
            for (String team : TEAMS) {
                String answer = team.equals("west") ? "54,-3" : numbers.toString();
                assertThat(ok("problem", "answer", problem, answer, "--as", team)
                                .out())
                        .contains(phase);
            }
        }
        assertThat(shown(problem).get("result").asText()).isEqualTo("55,-3");
        assertThat(ok("problem", "show", problem).out()).containsPattern("stage +solved");
        assertThat(balance("north")).isEqualTo("101");
        assertThat(balance("west")).isEqualTo("98");
    }

    /** Those who were drawn first seal their answers, and are never seen again. */
    @Test
    void problem05APieceWhoseTeamsFallSilentIsGivenToOthers() throws IOException {
        List<String> all = List.of("north", "south", "west", "east", "up", "down");
        prepare(all);
        Path file = Files.writeString(temp.resolve("seven.json"), """
            {"title": "Seven", "stake": "2", "reducer": "sum", "pieces": [{"title": "3 + 4", "reward": "1"}]}
            """);
        String problem = created(file);
        all.forEach(team -> ok("problem", "enter", problem, "2", "--as", team));
        untilTeamsWork(problem);
        List<String> silent = all.stream()
                .filter(team -> shell.run("problem", "answer", problem, "7", "--as", team)
                                .exit()
                        == 0)
                .toList();
        assertThat(silent).hasSize(3);
        untilTeamsWork(problem);
        var others = new ArrayList<>(all);
        others.removeAll(silent);
        for (int phase = 0; phase < 2; phase++) {
            others.forEach(team -> ok("problem", "answer", problem, "7", "--as", team));
        }
        assertThat(shown(problem).get("result").asText()).isEqualTo("7");
        assertThat(silent).allMatch(team -> balance(team).equals("98"));
        assertThat(others).allMatch(team -> balance(team).equals("101"));
    }

    private String created(Path file) {
        return ok("problem", "create", file.toString(), "--as", "bob", "--json")
                .json()
                .get("problem")
                .asText();
    }

    /** For each digit the sums of its pixels in these images, and how many images that are. */
    private static String sums(int from, int until) {
        GreyImages images = DataSets.digits().examples();
        int pixels = images.rows() * images.cols();
        var sums = new long[images.classes() * (pixels + 1)];
        for (int image = from; image < until; image++) {
            int first = images.label(image) * (pixels + 1);
            for (int pixel = 0; pixel < pixels; pixel++) {
                sums[first + pixel] += images.pixel(image, pixel);
            }
            sums[first + pixels]++;
        }
        return LongStream.of(sums).mapToObj(Long::toString).collect(Collectors.joining("\n"));
    }

    /** One team is wrong about one part of the data set. */
    @Test
    void problem06AStrangersScriptFindsAllPartsTogetherBetterThanEach() throws Exception {
        prepare(TEAMS);
        Path file = Files.writeString(temp.resolve("digits.json"), """
            {"title": "Digits", "stake": "2", "reducer": "sum", "pieces": [
              {"title": "images 1 to 400", "size": 650, "reward": "1"},
              {"title": "images 401 to 800", "size": 650, "reward": "1"},
              {"title": "images 801 to 1200", "size": 650, "reward": "1"}]}
            """);
        String problem = created(file);
        TEAMS.forEach(team -> ok("problem", "enter", problem, "20", "--as", team));
        for (int part = 0; part < 3; part++) {
            untilTeamsWork(problem);
            var state = (ProblemState.Posed) shell.network.state(ProcessId.parse(problem));
            int until = state.works().firstKey().intValue() * 400;
            Path right = Files.writeString(temp.resolve("right"), sums(until - 400, until));
            Path wrong = Files.writeString(temp.resolve("wrong"), sums(until - 400, until + 1));
            for (int phase = 0; phase < 2; phase++) {
                for (String team : TEAMS) {
                    Path sums = part == 1 && team.equals("west") ? wrong : right;
                    ok("problem", "answer", problem, sums.toString(), "--as", team);
                }
            }
        }
        assertThat(balance("west")).isEqualTo("100");
        Path export = temp.resolve("export");
        ok("export", "--out", export.toString());
        assertThat(Recounted.digits(export)).matches("parts( [0-9.]+%){3} together [0-9.]+%\n");
    }

    @Test
    void aProblemWithAFaultSaysWhichFieldItIs() throws IOException {
        Path file = temp.resolve("bad.json");
        for (String[] fault : new String[][] {
            {"{\"titel\": \"x\"}", "there is no field 'titel'"},
            {"{\"title\": \"x\"}", "0 pieces"},
            {"{\"title\": \"x\", \"pieces\": [{\"title\": \"y\", \"needs\": [1]}]}", "piece 1 needs [1]"},
            {"{\"title\": \"x\", \"pieces\": [{\"title\": \"y\"}], \"reducer\": \"mean\"}", "reducer is 'mean'"},
            {"{\"title\": \"x\", \"pieces\": [{\"title\": \"y\"}], \"teams\": 2}", "2 teams for each piece"}
        }) {
            Files.writeString(file, fault[0]);
            assertThat(shell.run("problem", "create", file.toString(), "--as", "bob")
                            .err())
                    .startsWith("PROBLEM_INVALID: ")
                    .contains(fault[1]);
        }
    }
}
