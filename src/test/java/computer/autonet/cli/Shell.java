package computer.autonet.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.cli.infer.InferCommand;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.KnownVersions;
import computer.autonet.ml.data.NamedImages;
import computer.autonet.ml.selection.InitialModel;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.Connector;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayService;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.SystemMaterializer;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** A user's terminal beside a network in memory: runs command lines and keeps what they print. */
public final class Shell implements AutoCloseable {
    public static final HostPort NOWHERE = new HostPort("memory", 1);

    /** A token of a chain, of which alice begins with 1000 smallest units. */
    public static final String GOLD = "0x5FbDB2315678afecb367f032d93F642f64180aa3";

    private static final List<String> USERS = List.of("alice", "bob");
    private static byte[] keystore = {};

    public final ActorSystem system = TestSystems.classic("shell");
    public final InMemoryNetwork network;
    public final Genesis genesis;

    /** What a language model would make of some material. */
    public UnaryOperator<String> written = material -> "";

    private final Path folder;
    private final CliContext equipment;
    private final AtomicInteger opened = new AtomicInteger();

    /** What a command left: its exit status and both streams. */
    public record Ran(int exit, String out, String err) {
        public JsonNode json() {
            try {
                return new ObjectMapper().readTree(out);
            } catch (JsonProcessingException e) {
                throw new AssertionError("stdout is no JSON: " + out, e);
            }
        }
    }

    @Command(name = "autonet")
    static final class Root {}

    public Shell(Path folder) throws IOException {
        this(folder, List.of());
    }

    /** On a network with these guardians. */
    public Shell(Path folder, List<String> guardians) throws IOException {
        this(folder, guardians, KnownVersions.latest());
    }

    public Shell(Path folder, List<String> guardians, Law law) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("password"), "a long password\n");
        var files = new Pkcs12KeyFiles();
        Files.write(folder.resolve("keys.p12"), keystore(folder, files));
        var allocations = new TreeMap<Identity, Amount>();
        for (String name : USERS) {
            allocations.put(identity(name), Amount.ofTokens(10_000));
        }
        var treasury = Ed25519Key.ofSeed(Hash.digest("treasury").toArray()).identity();
        var gold = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        gold.put(Asset.parse(GOLD), new TreeMap<>(Map.of(identity("alice"), new Amount(BigInteger.valueOf(1_000)))));
        genesis = new Genesis(
                "shell",
                law,
                1_000_000,
                allocations,
                gold,
                treasury,
                guardians.stream().map(this::identity).toList());
        var materializer = SystemMaterializer.get(system).materializer();
        network = new InMemoryNetwork(genesis, materializer);
        // In memory a process begins with the entry that names it, so one that is not there is not waited for.
        Connector connector = (place, timeout) ->
                new Session(new NodeGateway(network, materializer), place.address(), timeout, List.of(), () -> {});
        equipment = new CliContext(
                new Counted(files, opened),
                () -> new PyTorchTrainer(folder.resolve("engine")),
                new NamedImages(),
                InitialModel::design,
                (endpoint, model, key, patience) -> (instruction, material) -> written.apply(material),
                new Zstandard(),
                connector);
    }

    /** Made once: to encrypt keys under a password takes long on purpose. */
    private static synchronized byte[] keystore(Path folder, KeyFiles files) throws IOException {
        if (keystore.length == 0) {
            Path file = folder.resolve("made.p12");
            KeyFiles.Store store = files.create(file, "a long password".toCharArray());
            USERS.forEach(
                    name -> store.add(name, Ed25519Key.ofSeed(Hash.digest(name).toArray())));
            keystore = Files.readAllBytes(file);
        }
        return keystore;
    }

    public Identity identity(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray()).identity();
    }

    /** Runs with the keystore of this shell. */
    public Ran run(String... arguments) {
        return run(equipment, arguments);
    }

    /** As a terminal would that is connected over gRPC. */
    public Ran runOverGrpc(String... arguments) {
        return run(
                CliContext.of(
                        equipment.keyFiles(),
                        equipment.trainer(),
                        equipment.images(),
                        equipment.designer(),
                        equipment.writers(),
                        equipment.compression()),
                arguments);
    }

    /** With this instead of the network's own gateway. */
    public Ran runAgainst(GatewayService gateway, String... arguments) {
        var materializer = SystemMaterializer.get(system).materializer();
        Connector connector = (place, timeout) ->
                new Session(new NodeGateway(gateway, materializer), place.address(), timeout, () -> {});
        return run(
                new CliContext(
                        equipment.keyFiles(),
                        equipment.trainer(),
                        equipment.images(),
                        equipment.designer(),
                        equipment.writers(),
                        equipment.compression(),
                        connector),
                arguments);
    }

    /** How often the commands so far have opened a keystore. */
    public int opened() {
        return opened.get();
    }

    /** Keystores as they are, counted. */
    private record Counted(KeyFiles files, AtomicInteger count) implements KeyFiles {
        @Override
        public Store open(Path file, char[] password) {
            count.incrementAndGet();
            return files.open(file, password);
        }

        @Override
        public Store create(Path file, char[] password) {
            return files.create(file, password);
        }
    }

    CommandLine commands() {
        return ClientCommands.mount(new CommandLine(new Root()), equipment);
    }

    private Ran run(CliContext with, String... arguments) {
        return run(with, new StringWriter(), arguments);
    }

    /** Into a pipe that nobody reads, until the command ends. */
    public int runUnread(String... arguments) {
        return run(
                        equipment,
                        new FilterWriter(Writer.nullWriter()) {
                            @Override
                            public void write(String text, int from, int length) throws IOException {
                                throw new IOException("Broken pipe");
                            }
                        },
                        arguments)
                .exit();
    }

    private Ran run(CliContext with, Writer out, String... arguments) {
        var err = new StringWriter();
        var command = line(with, arguments).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true));
        List<String> all = new ArrayList<>(List.of(arguments));
        if (needsKeystore(arguments)) {
            all.add("--keystore=" + folder.resolve("keys.p12"));
            all.add("--password-file=" + folder.resolve("password"));
        }
        return new Ran(ClientCommands.execute(command, all.toArray(String[]::new)), out.toString(), err.toString());
    }

    /** With the group alone that is asked for, if there is one: to read what stands on all of them takes longer than most of them do. */
    private static CommandLine line(CliContext with, String... arguments) {
        var root = new CommandLine(new Root());
        var commands = new HashMap<>(ClientCommands.commands(with));
        commands.put("infer", () -> new InferCommand(with));
        var group = commands.get(arguments.length == 0 ? "" : arguments[0]);
        String next = arguments.length > 1 ? arguments[1] : "";
        return group == null
                ? ClientCommands.mount(root, with)
                : ClientCommands.shape(root.addSubcommand(ClientCommands.line(group.get(), next)));
    }

    private static boolean needsKeystore(String... arguments) {
        List<String> all = List.of(arguments);
        return all.stream().noneMatch(a -> a.startsWith("--keystore"))
                && !all.contains("--help")
                && (all.contains("--as")
                        || all.contains("--for")
                        || all.contains("--open-as")
                        || (all.size() > 1 && all.subList(0, 2).equals(List.of("blob", "get")))
                        || (all.size() > 1
                                && List.of("key", "account", "mandate").contains(all.get(0))));
    }

    @Override
    public void close() {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
