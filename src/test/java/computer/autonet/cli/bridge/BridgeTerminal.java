package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.Shell;
import computer.autonet.cli.audit.VerifyCommand;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.MemorySnapshot;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Runs client commands in this JVM, beside a local chain. The keystore has alice and bob. */
final class BridgeTerminal implements AutoCloseable {
    static final SigningKey ALICE = Ed25519Key.ofSeed(Hash.digest("alice").toArray());
    static final SigningKey BOB = Ed25519Key.ofSeed(Hash.digest("bob").toArray());
    static final Amount FUNDS = Amount.ofTokens(20_000);
    private static final String PASSWORD = "a long password";

    final Path folder;
    LocalBridge local;
    private final CliContext context;

    BridgeTerminal(Path folder, Connector connector) throws Exception {
        this.folder = folder;
        Files.writeString(folder.resolve("password"), PASSWORD);
        Pkcs12Keys.create(folder.resolve("keys.p12"), PASSWORD.toCharArray())
                .addAll(Map.of("alice", ALICE, "bob", BOB));
        context = new CliContext(
                new Pkcs12KeyFiles(),
                () -> DispatchingTrainer.withThreads(1),
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> "",
                new Zstandard(),
                connector);
        local = new LocalBridge(folder, BridgeChainTools.anvilOrSkip());
    }

    static Genesis genesis() {
        Law law = Law.FIRST.with(Parameter.RULES_VERSION, 2).with(Parameter.CERTIFICATE_PAUSE, 1_000);
        return new Genesis(
                "bridged",
                law,
                1,
                Tables.copyOf(Map.of(ALICE.identity(), FUNDS, BOB.identity(), FUNDS)),
                Tables.empty(),
                new Identity(Hash.digest("treasury")),
                List.of(ALICE.identity()));
    }

    /** Makes alice and bob the validators, which also registers their chain keys. */
    static Certifier validators(Session session) {
        Hash network = session.await(session.client().network()).id();
        for (SigningKey member : List.of(ALICE, BOB)) {
            session.submit(member, AccountCommand.RegisterKey.derived(KeyUse.VRF, member, network, 0));
            session.submit(member, AccountCommand.RegisterKey.derived(KeyUse.CHAIN, member, network, 0));
            session.submit(
                    member,
                    CommitteeCommand.Enrol.stake(
                            ProcessId.committee(network), Amount.ofTokens(500), session.nowMillis()));
        }
        return new Certifier(session.client(), () -> List.of(ALICE, BOB), () -> true, new MemorySnapshot());
    }

    static String address(String name) {
        return EvmWords.hex(LocalBridge.key(name).ethereumAddress());
    }

    Path walletFile(String name) {
        Path file = folder.resolve(name + ".json");
        try {
            BridgeChainTools.writeWallet(local.wallet(name).key(), file, PASSWORD);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
        return file;
    }

    /** Runs a line with a named wallet, and adds the other flags that its command has. */
    Shell.Ran run(String wallet, String text) {
        List<String> words = new ArrayList<>(List.of(text.split(" ", -1)));
        CommandLine topic = switch (words.get(0)) {
            case "verify" -> new CommandLine(new VerifyCommand(BridgeCommands::readChain));
            case "bridge" -> new BridgeCommands(context).line(words.get(1));
            default ->
                ClientCommands.line(
                        Objects.requireNonNull(ClientCommands.commands(context).get(words.get(0)))
                                .get(),
                        words.get(1));
        };
        CommandSpec command =
                topic.getSubcommands().getOrDefault(words.get(1), topic).getCommandSpec();
        Map.of(
                        "--rpc",
                        local.anvil().rpc(),
                        "--wallet",
                        walletFile(wallet),
                        "--wallet-password-file",
                        folder.resolve("password"),
                        "--data-dir",
                        folder.resolve("bridge"),
                        "--keystore",
                        folder.resolve("keys.p12"),
                        "--password-file",
                        folder.resolve("password"),
                        "--json",
                        true)
                .forEach((flag, value) -> {
                    if (command.findOption(flag) != null && !words.contains(flag)) {
                        words.add(flag + "=" + value);
                    }
                });
        var out = new StringWriter();
        var err = new StringWriter();
        int exit = ClientCommands.shape(new CommandLine(CommandSpec.create().name("autonet")).addSubcommand(topic))
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words.toArray(String[]::new));
        return new Shell.Ran(exit, out.toString(), err.toString());
    }

    JsonNode ok(String wallet, String text) {
        Shell.Ran ran = run(wallet, text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isZero();
        return ran.json();
    }

    JsonNode ok(String text) {
        return ok(LocalBridge.FOUNDER, text);
    }

    /** The error of a line that must fail. */
    String error(String text) {
        Shell.Ran ran = run(LocalBridge.FOUNDER, text);
        assertThat(ran.exit()).as("%s: %s", text, ran).isNotZero();
        return ran.err();
    }

    JsonNode create(List<String> signers) {
        Function<List<String>, String> joined =
                names -> names.stream().map(BridgeTerminal::address).collect(Collectors.joining(","));
        return ok("bridge create --as alice --outside 6000 --time-scale 1 --signer " + joined.apply(signers)
                + " --standby " + address(LocalBridge.STANDBY) + " --referee " + joined.apply(LocalBridge.REFEREES));
    }

    void passDays(int days) {
        local.anvil().passTime(Duration.ofDays(days).toSeconds());
    }

    void restartChain() {
        int port = local.anvil().rpc().getPort();
        local.close();
        local = new LocalBridge(folder, BridgeChainTools.anvilOrSkip(), port);
    }

    @Override
    public void close() {
        local.close();
    }
}
