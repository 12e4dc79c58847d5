package computer.autonet.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.SeatedJudges;
import computer.autonet.cli.SeatedJudges.Fixed;
import computer.autonet.cli.Shell;
import computer.autonet.cli.governance.ProposalAssistant;
import computer.autonet.client.NodeGateway;
import computer.autonet.gateway.http.Browser;
import computer.autonet.port.llm.Writer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.service.console.ConsoleServer;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Judges' reasons, the assistant's answers and an appeal, in a browser. */
@Tag("faults")
class ConsoleJudgesTest extends AtAShell {
    @BeforeEach
    @Override
    public void open() throws IOException {
        shell = new Shell(temp, List.of("bob"));
    }

    private String create(String kind, String flags) {
        return ok((kind + " create --as alice --json " + flags).split(" ", -1))
                .json()
                .get(kind)
                .asText();
    }

    @Test
    void aMemberReadsTheReasonsAsksTheAssistantAndHasTheJudgesOverruled() throws IOException {
        Browser.assumeInstalled();
        String model = ReplayableModel.of(Hash.digest("weights"), Hash.digest("method"))
                .name();
        String court = create("court", "--name fair --evidence=1m --vote=1m --appeal=1m --judge " + model);
        var judges = new SeatedJudges(
                this,
                court,
                Fixed.reasoned(model, 2, "It pays for <img src=x> spying on members."),
                Fixed.reasoned(model, 2, "Members lose their <b>privacy</b>." + Character.toString(0x202e)),
                new Fixed(model, 1, "{\"asked\":\"{}\"}".getBytes(StandardCharsets.UTF_8)));
        String dao = create("dao", "--name club --charter council --member alice --member bob --set judges=" + court);
        String proposal = create("proposal", dao + " --title Cameras --text Safety");
        ok("proposal", "discuss", proposal, "The <b>cameras</b> film only the door.", "--as", "alice");
        ok("proposal", "refer", proposal, "--as", "alice");
        String trial = judges.runUntil(Stage.RULED);

        Writer writer = (instruction, material) -> material.contains("What do they film?")
                ? "The <b>cameras</b> film only the door [C1].\nThey cost 9 ATN [C1]."
                : "Its author says safety [1]";
        var session = new Session(
                new NodeGateway(
                        shell.network, SystemMaterializer.get(shell.system).materializer()),
                Shell.NOWHERE,
                Duration.ofMinutes(1),
                List.of(),
                () -> {});
        var console = new ConsoleActions(
                () -> session,
                "bob",
                Ed25519Key.ofSeed(Hash.digest("bob").toArray()),
                Optional.of(new ProposalAssistant(writer, "small")));
        try (var server = new ConsoleServer(
                0, () -> session, (call, fields) -> console.answer(call, fields).json())) {
            assertThat(Browser.run(
                            "/console-local.mjs",
                            () -> {},
                            Browser.screenshots("decide"),
                            "judges",
                            server.link(),
                            proposal))
                    .isEqualTo("passed\n");
        }
        assertThat(ok("jury", "show", trial).out()).containsPattern("ruling +yes");
    }
}
