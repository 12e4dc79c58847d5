package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Ed25519Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.stream.SystemMaterializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test that types command lines: a shell on a network of its own, and what most such tests type in it. */
public abstract class AtAShell {
    @TempDir
    public Path temp;

    public Shell shell;

    @BeforeEach
    public void open() throws IOException {
        shell = new Shell(temp);
    }

    @AfterEach
    public void close() {
        shell.close();
    }

    /** Runs a command that must succeed. */
    public final Shell.Ran ok(String... arguments) {
        Shell.Ran ran = shell.run(arguments);
        assertThat(ran.exit()).as("%s%n%s", ran.out(), ran.err()).isZero();
        return ran;
    }

    /** A new project of alice, with 500 ATN in its escrow. */
    public final String project() {
        Shell.Ran created = ok(
                "project",
                "create",
                "--as",
                "alice",
                "--name",
                "digits",
                "--rounds",
                "2",
                "--fund",
                "500",
                "--private-data",
                "--json");
        return created.json().get("project").asText();
    }

    /** Alice and bob become the network's committee. */
    public final void enrolCommittee() {
        for (String member : List.of("alice", "bob")) {
            ok("key", "register", "--as", member, "--use", "vrf");
            ok("key", "register", "--as", member, "--use", "chain");
            ok("committee", "join", "--as", member, "600");
        }
    }

    /** The two members of the committee make a beacon, as their nodes would. */
    public final void handIn() {
        var client = new NetworkClient(new NodeGateway(
                shell.network, SystemMaterializer.get(shell.system).materializer()));
        for (String name : List.of("alice", "bob")) {
            var key = Ed25519Key.ofSeed(Hash.digest(name).toArray());
            ProcessId account = ProcessId.owned(
                    Kind.ACCOUNT, shell.genesis.networkId(), key.identity().address());
            CommitteeState state =
                    client.committee().toCompletableFuture().join().state();
            if (state.awaited().contains(key.identity())) {
                client.submit(
                                key,
                                ProcessId.committee(shell.genesis.networkId()),
                                new CommitteeCommand.HandIn(
                                        state.epoch(),
                                        DerivedKeys.vrf(key, account, 0)
                                                .prove(state.beacon().nextInput(shell.genesis.networkId()))
                                                .proof()))
                        .toCompletableFuture()
                        .join();
            }
        }
    }

    /** Lets time pass until a command prints this. */
    public final void until(String printed, String... arguments) {
        handIn();
        for (int step = 0; step < 40 && !ok(arguments).out().contains(printed); step++) {
            shell.network.tickNext();
            handIn();
        }
        assertThat(ok(arguments).out()).contains(printed);
    }

    /** Somebody new, with 100 ATN. */
    public final void welcome(String name) {
        ok("key", "create", name);
        ok("account", "transfer", "--as", "alice", "--to", name, "100");
    }

    /** What an account holds besides ATN, as "units asset". */
    public final List<String> assetsOf(String owner) {
        List<String> assets = new ArrayList<>();
        ok("account", "show", owner, "--json")
                .json()
                .get("assets")
                .forEach(row -> assets.add(
                        row.get("balance").asText() + " " + row.get("asset").asText()));
        return assets;
    }
}
