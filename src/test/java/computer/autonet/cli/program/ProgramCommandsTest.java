package computer.autonet.cli.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.cli.project.ModelCommandsTest;
import computer.autonet.client.NodeGateway;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Programs from the command line, from an empty folder to an answer. */
class ProgramCommandsTest extends AtAShell {
    private String spawn(String source, String... more) throws IOException {
        Path file = Files.writeString(temp.resolve("source.lua"), source);
        String[] command = {"program", "spawn", file.toString(), "--as", "alice", "--json"};
        String[] all = java.util.Arrays.copyOf(command, command.length + more.length);
        System.arraycopy(more, 0, all, command.length, more.length);
        return ok(all).json().get("program").asText();
    }

    /** What a command prints that a program fails at. */
    private JsonNode fails(String... arguments) {
        Shell.Ran ran = shell.run(arguments);
        assertThat(ran.exit()).as("%s%n%s", ran.out(), ran.err()).isOne();
        return ran.json();
    }

    @Test
    void prog01ASkeletonRunsAndAnswers() {
        Path folder = temp.resolve("token");
        assertThat(ok("program", "new", folder.toString()).out()).contains("program run");
        assertThat(shell.run("program", "new", folder.toString()).err()).startsWith("FILE_EXISTS: ");
        JsonNode spawned = ok("program", "spawn", folder.resolve("program.lua").toString(), "--as", "alice", "--json")
                .json();
        assertThat(spawned.get("said").asText()).isEqualTo("ready");
        String program = spawned.get("program").asText();
        JsonNode added = ok("program", "send", program, "--as", "bob", "--action", "Add", "--tag", "By=5", "--json")
                .json();
        assertThat(added.get("messages").get(0).get("tags").asText()).contains("Count=5");
        assertThat(ok("program", "ask", program, "--action", "Get", "--json")
                        .json()
                        .at("/messages/0/data")
                        .asText())
                .isEqualTo("5");
        assertThat(ok("program", "result", program, "1", "--json").json()).isEqualTo(withoutMessage(added));
        assertThat(ok("program", "result", program, added.get("message").asText(), "--json")
                        .json()
                        .get("number")
                        .asInt())
                .isEqualTo(1);
        assertThat(ok("program", "results", program, "--limit", "1", "--json")
                        .json()
                        .get("answers"))
                .hasSize(1);
        assertThat(ok("program", "results", program).out()).contains("Count=5");
        assertThat(ok("program", "show", program).out())
                .containsPattern("messages +2")
                .contains("free gas");
    }

    /** What docs/program.md has people try. */
    @Test
    void prog01TheTokenOfTheGuideWorks() throws IOException {
        String guide = Files.readString(Path.of("docs/program.md"));
        int from = guide.indexOf("```lua") + "```lua".length();
        String token = spawn(guide.substring(from, guide.indexOf("```", from)));
        String bob = ProgramState.text(shell.identity("bob").address());
        assertThat(ok("key", "show", "bob").out()).contains("in programs").contains(bob);
        String[] transfer = {
            "program",
            "send",
            token,
            "--as",
            "alice",
            "--action",
            "Transfer",
            "--tag",
            "Recipient=" + bob,
            "--tag",
            "Quantity=5",
            "--json"
        };
        assertThat(ok(transfer).json().get("messages")).hasSize(2);
        assertThat(ok("program", "ask", token, "--action", "Balance", "--tag", "Target=" + bob, "--json")
                        .json()
                        .at("/messages/0/data")
                        .asText())
                .isEqualTo("5");
        transfer[4] = "bob";
        assertThat(ok(transfer).json().get("messages")).hasSize(2);
        transfer[10] = "Quantity=6";
        assertThat(fails(transfer).get("error").asText()).contains("the sender has too little");
    }

    /** Built from what {@code program new} writes for AssemblyScript, C (zig 0.17.1) and Rust (1.95). */
    @ParameterizedTest
    @ValueSource(strings = {"/computer/autonet/app/bench/counter.wasm", "/programs/c.wasm", "/programs/rust.wasm"})
    void prog01AModuleOfAnotherLanguageRuns(String built) throws IOException {
        Path file = temp.resolve("counter.wasm");
        try (InputStream module = getClass().getResourceAsStream(built)) {
            Files.copy(module, file);
        }
        String module = ok("program", "publish", file.toString(), "--as", "alice", "--json")
                .json()
                .get("module")
                .asText();
        String program = ok("program", "spawn", "--module", module, "--as", "alice", "--json")
                .json()
                .get("program")
                .asText();
        for (int i = 1; i <= 3; i++) {
            assertThat(ok("program", "send", program, "--as", "bob", "--action", "Add", "--json")
                            .json()
                            .get("output")
                            .asInt())
                    .isEqualTo(i);
        }
    }

    private static JsonNode withoutMessage(JsonNode sent) {
        var answer = (com.fasterxml.jackson.databind.node.ObjectNode) sent.deepCopy();
        answer.remove("message");
        answer.remove("slot");
        return answer;
    }

    @Test
    void prog10AClockIsSetInFewLetters() throws IOException {
        assertThat(ok("program", "show", spawn("x = 1", "--cron", "5s")).out()).containsPattern("cron +every 5 s");
        assertThat(ok("program", "show", spawn("x = 1", "--cron", "2-minutes")).out())
                .containsPattern("cron +every 120 s");
        String source = temp.resolve("source.lua").toString();
        assertThat(shell.run("program", "spawn", source, "--as", "alice", "--cron", "5")
                        .err())
                .startsWith("DURATION_INVALID: ")
                .contains("5s, 5m or 5h");
    }

    @Test
    void whatAProgramWasToldIsReadFromTheNewestBack() throws IOException {
        String program = spawn("Handlers.add('go', 'Go', function(m) "
                + "for i = 1, 110 do Send({Target = ao.id, Data = 'letter ' .. i}) end end)");
        String first = ok("program", "send", program, "--as", "bob", "--action", "Go", "--data", "begin", "--json")
                .json()
                .get("message")
                .asText();
        JsonNode last =
                ok("program", "read", program, "--limit", "2", "--json").json().get("messages");
        assertThat(last)
                .extracting(message -> message.get("data").asText())
                .containsExactly("letter 109", "letter 110");
        assertThat(last.get(0).get("from").asText()).isEqualTo(program);
        assertThat(ok("program", "read", program, "--limit", "2").out().lines())
                .hasSize(2)
                .last()
                .asString()
                .endsWith("letter 110");
        for (String name : List.of("1", first)) {
            assertThat(ok("program", "read", program, name).out())
                    .containsPattern("number +1\n")
                    .containsPattern(
                            "from +" + ProgramState.text(shell.identity("bob").address()))
                    .contains("begin\n");
        }
        assertThat(ok("program", "read", program, "--limit", "200", "--json")
                        .json()
                        .get("messages"))
                .hasSize(112);
        assertThat(shell.run("program", "read", program, "112").err()).startsWith("NO_SUCH_MESSAGE: ");
    }

    @Test
    void prog13Prog16Prog17Prog20WhomAProgramTrustsIsToldInWords() throws IOException {
        assertThat(ok("program", "trust", spawn("x = 1")).out())
                .containsPattern("messages +from anybody\n")
                .containsPattern("answers +count once the host has computed them");
        String bob = ProgramState.text(shell.identity("bob").address());
        String careful = spawn(
                "x = 1",
                "--no-wait",
                "--tag",
                "Accept-From=programs," + bob,
                "--tag",
                "Accept-Assigned=yes",
                "--tag",
                "Attesters=" + bob);
        assertThat(ok("program", "trust", careful).out())
                .contains("from its owner, and from programs if they send no money, " + bob)
                .contains("also those that were sent to other programs")
                .contains("count once attesters agree on them, 1 of 1")
                .containsPattern("attesters +" + bob);
        String bonded = spawn(
                "x = 1",
                "--no-wait",
                "--tag",
                "Attesters=" + bob,
                "--tag",
                "Bond=5",
                "--tag",
                "Challenge-Window=1-hour");
        assertThat(ok("program", "trust", bonded).out())
                .contains("vouches for them with 5 ATN and nobody contests them for 3600 s");
    }

    @Test
    void prog08GasIsBought() throws IOException {
        String program = spawn("x = 1");
        ok("program", "fuel", program, "2", "--as", "bob");
        assertThat(ok("program", "show", program, "--json")
                        .json()
                        .get("boughtGas")
                        .asLong())
                .isEqualTo(2_000_000_000_000L);
        assertThat(ok("account", "show", "bob", "--json").json().get("balance").asText())
                .isEqualTo("9998");
    }

    @Test
    void prog14AMessageGoesWithMoneyAndATraceFollowsThatToo() throws IOException {
        String shop = spawn("Handlers.add('buy', 'Buy', function(m) assert(tonumber(m.Payment) >= 2) "
                + "m.reply({Data = 'goods', Payment = 0.5}) end)");
        String[] buy = {"program", "send", shop, "--as", "bob", "--action", "Buy", "--pay", "2.5", "--json"};
        JsonNode bought = ok(buy).json();
        assertThat(bought.at("/messages/0/payment").asText()).isEqualTo("0.5");
        buy[8] = "1";
        JsonNode failed = fails(buy);
        assertThat(failed.get("error").asText()).contains("assertion failed");
        assertThat(failed.get("returned").asText()).isEqualTo("1");
        assertThat(ok("account", "show", "bob", "--json").json().get("balance").asText())
                .isEqualTo("9998");
        assertThat(ok("program", "show", shop, "--json").json().get("balance").asText())
                .isEqualTo("2");

        String payer = spawn("Handlers.add('go', 'Go', function(m) Send({Target = '" + shop
                + "', Action = 'Buy', Payment = 2}) end)");
        ok("account", "transfer", "--as", "bob", "--to", payer, "5");
        ok("program", "send", payer, "--as", "alice", "--action", "Go");
        JsonNode hops = ok("program", "trace", payer, "1", "--json").json().get("hops");
        assertThat(hops).hasSize(3);
        assertThat(hops.get(1).get("program").asText()).isEqualTo(shop);
        assertThat(hops.get(2).get("program").asText()).isEqualTo(payer);

        assertThat(shell.run("program", "send", "prog" + "A".repeat(39), "--as", "bob", "--pay", "1")
                        .err())
                .startsWith("NO_SUCH_PROCESS: ")
                .contains("returns to your account");
    }

    @Test
    void prog22AProgramIsFoundedWithTheNewestModelOfAProject() throws IOException {
        String project = project();
        var shape = new ModelSpec(ModelSpec.Architecture.MLP, 8, 8, 10);
        float[] values = new float
                [shape.layers().stream().mapToInt(ModelSpec.Layer::parameters).sum()];
        values[values.length - 3] = 9;
        ModelCommandsTest.publish(shell, project, Parameters.of(values));
        String program = spawn(
                "Handlers.add('ask', 'Ask', function(m) Send({Target = ao.id, Action = 'Infer', Data = m.Data}) end) "
                        + "Handlers.add('said', {Action = 'Infer', From = ao.id}, function(m) said = m.Class end) "
                        + "Handlers.add('tell', 'Tell', function(m) print(said) end)",
                "--model",
                project);
        assertThat(ok("program", "show", program).out()).containsPattern("model +\\S{43} mlp 8x8 -> 10");
        ok("program", "send", program, "--as", "bob", "--action", "Ask", "--data", "[0" + ",0".repeat(63) + "]");
        assertThat(ok("program", "ask", program, "--action", "Tell", "--json")
                        .json()
                        .get("output")
                        .asText())
                .isEqualTo("7");
    }

    @Test
    void prog16AMessageIsAssignedToAnotherProgram() throws IOException {
        String first = spawn("x = 1");
        String second = spawn("Handlers.add('a', 'Add', function(m) print(m.By) end)", "--tag", "Accept-Assigned=yes");
        String message = ok("program", "send", first, "--as", "bob", "--action", "Add", "--tag", "By=5", "--json")
                .json()
                .get("message")
                .asText();
        assertThat(ok("program", "assign", second, message, "--of", first, "--json")
                        .json()
                        .get("output")
                        .asText())
                .isEqualTo("5");
        assertThat(shell.run("program", "assign", second, message, "--of", second)
                        .err())
                .startsWith("NO_SUCH_MESSAGE: ");
    }

    @Test
    void cli12TheStartOfAnIdNamesAProgram() throws IOException {
        String id = spawn("x = 1");
        String process = ok("program", "show", id.substring(0, 12), "--json")
                .json()
                .get("process")
                .asText();
        assertThat(ok("program", "result", ProcessId.parse(process).brief(), "0")
                        .out())
                .isEqualTo(ok("program", "result", id, "0").out());
        assertThat(shell.run("program", "show", id.substring(0, 7)).err())
                .startsWith("ID_INVALID: ")
                .contains("43 characters");
    }

    /** One id in 64 does. */
    @Test
    void anIdThatBeginsWithAHyphenIsNotTakenForAnOption() throws IOException {
        String message = "-" + "A".repeat(42);
        assertThat(shell.run("program", "read", spawn("x = 1"), message, "--json")
                        .err())
                .startsWith("NO_SUCH_MESSAGE: ");
    }

    @Test
    void prog17AnswersCountOnceTheirAttestersHaveComputedThem() throws IOException {
        String both = ProgramState.text(shell.identity("alice").address()) + ","
                + ProgramState.text(shell.identity("bob").address());
        String program = spawn("x = 1", "--no-wait", "--tag", "Attesters=" + both);
        assertThat(ok("program", "show", program, "--json")
                        .json()
                        .get("answered")
                        .asInt())
                .isZero();
        for (String name : new String[] {"alice", "bob"}) {
            assertThat(ok("program", "attest", program, "--as", name, "--no-follow")
                            .out())
                    .contains("as computed here");
            assertThat(ok("key", "show", name).out())
                    .contains(ProgramState.text(shell.identity(name).address()));
            assertThat(ok("program", "attest", program, "--as", name, "--no-follow")
                            .out())
                    .isEmpty();
        }
        assertThat(ok("program", "result", program, "0").out()).contains("gas");
        assertThat(ok("program", "watch", program, "--no-follow").out()).contains("said");
        String other = spawn("x = 1");
        assertThat(shell.run("program", "attest", other, "--as", "bob", "--no-follow")
                        .err())
                .startsWith("NOT_AUTHORISED: ");
    }

    @Test
    void prog20WhoeverIsNoAttesterVouchesWithABond() throws IOException {
        String alice = ProgramState.text(shell.identity("alice").address());
        String program = spawn(
                "x = 1",
                "--no-wait",
                "--tag",
                "Attesters=" + alice,
                "--tag",
                "Bond=5",
                "--tag",
                "Challenge-Window=1-second");
        assertThat(ok("program", "attest", program, "--as", "alice", "--no-follow")
                        .out())
                .as("nobody contests it")
                .isEmpty();
        assertThat(ok("program", "attest", program, "--as", "bob", "--no-follow")
                        .out())
                .contains("as computed here");
        assertThat(ok("program", "show", program).out()).contains("counts from");
    }

    /** Whoever contests results all the time may have no money, or no node, for a moment. */
    @Test
    void prog20WhoeverCouldNotLockABondTriesAgain() throws IOException {
        String program = spawn(
                "x = 1",
                "--no-wait",
                "--tag",
                "Attesters=" + ProgramState.text(shell.identity("alice").address()),
                "--tag",
                "Bond=5",
                "--tag",
                "Challenge-Window=1-hour");
        var key = Ed25519Key.ofSeed(Hash.digest("poor").toArray());
        var output = new OutputOptions();
        var shown = new StringWriter();
        new CommandLine(output.command).setOut(new PrintWriter(shown, true));
        var gateway = new NodeGateway(
                shell.network, SystemMaterializer.get(shell.system).materializer());
        try (var session = new Session(gateway, Shell.NOWHERE, Duration.ofMinutes(1), () -> {})) {
            ProcessId id = Parse.program(program);
            ProgramState state = new RemoteProgram(session, id).state();
            var attester = new Attester(session, key, id, output);
            assertThatThrownBy(() -> attester.attest(state)).hasMessageStartingWith("INSUFFICIENT_FUNDS");
            ok(
                    "account",
                    "transfer",
                    "--as",
                    "alice",
                    "--new-account",
                    "--to",
                    key.identity().address() + "",
                    "10");
            attester.attest(state);
        }
        assertThat(shown.toString()).contains("as computed here");
        assertThat(ok("program", "show", program).out()).contains("counts from");
    }

    @Test
    void audit12AProgramIsExportedWithItsMoney() throws IOException {
        String program = spawn("x = 1");
        ok("account", "transfer", "--as", "bob", "--to", program, "5");
        Path out = temp.resolve("export");
        assertThat(ok("program", "export", program, "--out", out.toString(), "--json")
                        .json()
                        .get("processes")
                        .asInt())
                .isEqualTo(3);
        assertThat(ok("verify", out.toString()).out()).contains("program");
    }

    @Test
    void prog03WhoeverWatchesSeesWhatAProgramGetsAndSays() throws IOException {
        String program = spawn("Handlers.add('a', 'Add', function(m) print(m.By + 1) m.reply({Data = 'done'}) end)");
        ok("program", "send", program, "--as", "bob", "--action", "Add", "--tag", "By=5");
        assertThat(ok("program", "watch", program, "--no-follow", "--from", "1")
                        .out()
                        .lines())
                .satisfiesExactly(
                        got -> assertThat(got).containsPattern("^ +1 .* got +Action=Add By=5 from "),
                        said -> assertThat(said).containsPattern("^ +1 .* said +6"),
                        sent -> assertThat(sent).containsPattern("^ +1 .* sent .* to .*: done$"));
        assertThat(ok("program", "watch", program, "--no-follow", "--json")
                        .out()
                        .lines())
                .hasSize(4);
        assertThat(shell.runUnread("program", "watch", program, "--from", "0")).isZero();
    }

    @Test
    void prog05ATraceShowsWhoGotSomethingBecauseOfAMessage() throws IOException {
        String echo = spawn("Handlers.add('e', 'Echo', function(m) m.reply({Action = 'Answer'}) end)");
        String caller =
                spawn("Handlers.add('go', 'Go', function(m) Send({Target = '" + echo + "', Action = 'Echo'}) end)");
        ok("program", "send", caller, "--as", "alice", "--action", "Go");
        JsonNode hops = ok("program", "trace", caller, "1", "--json").json().get("hops");
        assertThat(hops).hasSize(3);
        assertThat(hops.get(1).get("program").asText()).isEqualTo(echo);
        assertThat(hops.get(2).get("program").asText()).isEqualTo(caller);
        assertThat(hops.get(2).get("fromHop").asInt()).isEqualTo(2);
    }

    /** Whoever wonders why a program did something finds the person who wanted it, or who set its clock. */
    @Test
    void prog05Prog10Prog14ATraceGoesBackToWhoeverSigned() throws IOException {
        String alice = ProgramState.text(shell.identity("alice").address());
        String echo = spawn("Handlers.add('e', 'Echo', function(m) m.reply({Action = 'Answer'}) end)");
        String caller = spawn(
                "Handlers.add('go', function(m) return m.Action ~= 'Answer' end, function(m) " + "Send({Target = '"
                        + echo + "', Action = 'Echo', Payment = m.Payment}) end)",
                "--cron",
                "1h");
        String message = ok("program", "send", caller, "--as", "alice", "--action", "Go", "--json")
                .json()
                .get("message")
                .asText();
        JsonNode causes = causes(caller, 2);
        assertThat(causes).extracting(cause -> cause.get("process").asText()).containsExactly(caller, echo, caller);
        assertThat(causes.get(2).get("message").asInt()).isEqualTo(1);
        assertThat(causes.get(2).get("from").asText()).isEqualTo(alice);
        assertThat(causes.get(2).get("signed").asText()).isEqualTo(message);

        ok("program", "send", caller, "--as", "alice", "--action", "Go", "--pay", "2");
        JsonNode paid = causes(echo, 2);
        assertThat(paid)
                .extracting(cause -> cause.get("process").asText().split(":", -1)[0])
                .containsExactly(echo, "account", "account", caller, "account", "account");
        assertThat(paid.get(5).get("from").asText()).isEqualTo(alice);

        shell.network.tickNext();
        JsonNode ticked = causes(echo, 3);
        assertThat(ticked).extracting(cause -> cause.get("from").asText()).containsExactly(caller, "the clock", alice);
    }

    private JsonNode causes(String program, int number) {
        return ok("program", "trace", program, "" + number, "--json").json().get("causes");
    }

    @Test
    void aConsoleRunsLineByLine() throws IOException {
        InputStream terminal = System.in;
        System.setIn(new ByteArrayInputStream("x = 20\nreturn x + 1\nerror('no')\n".getBytes(StandardCharsets.UTF_8)));
        try {
            Shell.Ran ran = ok("program", "run", "--as", "alice");
            assertThat(ran.out()).contains("21").contains("error: message:1: no");
            assertThat(ran.err()).contains("program prog");
        } finally {
            System.setIn(terminal);
        }
    }

    @Test
    void whatCannotRunIsRefusedBeforeItIsSent() throws IOException {
        Path file = Files.write(temp.resolve("no.wasm"), new byte[] {1, 2, 3});
        assertThat(shell.run("program", "publish", file.toString(), "--as", "alice")
                        .err())
                .startsWith("MODULE_UNUSABLE: ")
                .contains("no WebAssembly module");
        assertThat(shell.run("program", "show", "nothing").err()).startsWith("ID_INVALID: ");
        assertThat(shell.run("program", "show", "A".repeat(43)).err()).startsWith("NO_SUCH_PROCESS: ");
        assertThat(shell.run("program").err()).contains("spawn");
    }

    @Test
    void cli09OutputOfASourceWithAByteOrderMarkStaysOnItsLine() throws IOException {
        String id = spawn((char) 0xfeff + "print('a\\27[2J\\nforged')");
        assertThat(ok("program", "watch", id, "--no-follow").out()).contains("a\\u001b[2J\\nforged");
    }
}
