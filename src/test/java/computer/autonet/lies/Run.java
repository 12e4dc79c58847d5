package computer.autonet.lies;

import computer.autonet.app.CommandTree;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.ClientCommands;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.process.Input;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** One execution of a step, on a fork of the world and on the user's files as they were before it. */
final class Run {
    static final String PROFILE = "user";
    private static final Pattern VARIABLE = Pattern.compile("([$#@])([a-z]+)");

    final SimulatedWorld world;
    final WorldClock clock;
    final MockGateway gateway;
    final Path folder;
    final CliContext context;
    final StringWriter printed = new StringWriter();

    Run(SimulatedWorld before, Path folder, Lie lie, long delayMillis) {
        this.folder = folder;
        world = new SimulatedWorld(before);
        world.ledger.skip(delayMillis);
        lie.prepare(world);
        clock = new WorldClock(world);
        gateway = new MockGateway(world, clock, lie);
        CliContext standard = StandardContext.create();
        context = new CliContext(
                new Cast(),
                () -> BlockingTrainer.SHARED,
                standard.images(),
                standard.designer(),
                standard.writers(),
                standard.compression(),
                (place, timeout) -> place.session(gateway.connect(), timeout, clock, () -> {}));
    }

    /** Saves Alice's profile, which requires proofs. */
    static void createProfile(Path folder, HostPort address, Checkpoint trusted) throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        try (var unused = store.lock()) {
            ProfilePins.of(store, PROFILE).reset(Cast.GENESIS.networkId(), true);
            store.write(new Profile(
                    PROFILE,
                    List.of(address),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(Files.createFile(folder.resolve("keys.p12"))),
                    Optional.of(Files.writeString(folder.resolve("password"), "a long password")),
                    Optional.of("alice"),
                    Optional.of(trusted.trusted().id()),
                    Optional.empty(),
                    Optional.empty()));
            store.use(PROFILE);
        }
    }

    /** Fills in {@code $KIND}, the newest such process; {@code #KIND}, its short id; {@code @NAME}, an address; and {@code ~}. */
    String expand(String text) {
        return VARIABLE.matcher(text)
                .replaceAll(found -> switch (found.group(1)) {
                    case "@" -> Cast.address(found.group(2)).toHex();
                    case "#" -> newest(found.group(2)).brief();
                    default -> newest(found.group(2)).toString();
                })
                .replace("~", folder.toString());
    }

    ProcessId newest(String kind) {
        return Tables.at(world.newest, kind);
    }

    <S> S state(String kind, Class<S> type) {
        synchronized (world) {
            return world.ledger.state(newest(kind), type);
        }
    }

    int exitStatus(String line) {
        String[] words = Stream.of(line.split(" ", -1)).map(this::expand).toArray(String[]::new);
        var out = new PrintWriter(printed, true);
        return ClientCommands.execute(
                CommandTree.of(context, words[0], words[1]).setOut(out).setErr(out), words);
    }

    void command(String line) {
        if (exitStatus(line) != 0) {
            throw new IllegalStateException(line + " failed");
        }
    }

    /** A connection through the profile, as a command makes it. */
    Session session() {
        var options = new GatewayOptions();
        ClientCommands.prepare(ClientCommands.shape(new CommandLine(CommandSpec.create()).addMixin("gateway", options))
                .parseArgs());
        return options.open(context.connector());
    }

    NetworkClient client() {
        return session().client();
    }

    /** For the other parties, who have an honest gateway and whose effects do not count. */
    NetworkClient othersClient() {
        return new NetworkClient(new MockGateway(world, clock, Lie.NONE).connect(), Witness.NONE, clock);
    }

    <T> T await(CompletionStage<T> stage) {
        return clock.await(stage.toCompletableFuture());
    }

    void log(String line) {
        printed.append(line).append('\n');
    }

    /** Calls an engine once a second, and like its own loop goes on after a failure. */
    void turns(int count, Runnable turn) {
        for (int i = 0; i < count; i++) {
            try {
                turn.run();
            } catch (RuntimeException e) {
                log(e.toString());
            }
            clock.pause(SimulatedWorld.TICK_MILLIS);
        }
    }

    /** Counts something that the user relies on as an effect. */
    void result(String label, Object content) {
        gateway.effects.add(Effect.of(label, content));
    }

    List<Effect> effects() {
        return gateway.effects;
    }

    /** The gateway submits every message that it has seen. */
    void submitCaptured() {
        synchronized (world) {
            for (Bytes raw : gateway.transcript.submitted) {
                if (MessageCodec.parse(raw, Cast.GENESIS.networkId()) instanceof MessageCodec.Accepted message
                        && !isLogged(message)) {
                    world.ledger.offer(raw);
                    world.ledger.settle();
                }
            }
        }
    }

    /** How many of its messages are in the logs, by label. */
    Map<String, Integer> applied() {
        Map<String, Integer> counts = new HashMap<>();
        synchronized (world) {
            gateway.transcript.submitted.stream()
                    .distinct()
                    .filter(raw ->
                            MessageCodec.parse(raw) instanceof MessageCodec.Accepted message && isLogged(message))
                    .forEach(raw ->
                            counts.merge(Effect.signed(raw, new byte[0], 0).label(), 1, Integer::sum));
        }
        return counts;
    }

    private boolean isLogged(MessageCodec.Accepted message) {
        return world.ledger.host(message.target(Cast.GENESIS.networkId())).journal.stream()
                .anyMatch(stored -> stored.draft().input() instanceof Input.Signed signed
                        && signed.id().equals(message.input().id()));
    }
}
