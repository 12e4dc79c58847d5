package computer.autonet.cli.storage;

import computer.autonet.base.Amount;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.TerminalText;
import computer.autonet.client.Risk;
import computer.autonet.codec.Ids;
import computer.autonet.codec.OverlayCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.agreement.AgreementState.Keeper;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.overlay.Announcement;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.ProviderReadiness;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.GetOverlayRequest;
import computer.autonet.v1.OverlayNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet provider}: paid storage providers (docs/spec/agreement.md). */
@Command(
        name = "provider",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Rent out disk space, or sandboxes for cloud services. To sell inference, run worker.",
            "Every cluster node offers its free space, up to autonet.overlay.capacity, for",
            "autonet.overlay.least-pay or more. Other machines enrol first."
        })
public final class ProviderCommands implements Runnable {
    private static final Pattern SIZE = Pattern.compile("[1-9][0-9]{0,8} ?[MGT]iB");

    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public ProviderCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: enrol, run, list or show");
    }

    @Command(
            name = "enrol",
            mixinStandardHelpOptions = true,
            description = {
                "Lock the stake for a provider outside the cluster, and write the configuration for provider run.",
                "The stake is released when its lock expires."
            },
            footer = "Example: autonet provider enrol --as storer --capacity 50GiB --price 0.5")
    int enrol(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--capacity",
                            required = true,
                            paramLabel = "SIZE",
                            description = "Storage capacity to offer, such as 50GiB.")
                    String capacity,
            @Option(
                            names = "--price",
                            paramLabel = "ATN",
                            defaultValue = "0",
                            description = "Minimum price per GiB and day (default: ${DEFAULT-VALUE}).")
                    String price,
            @Option(
                            names = "--stake",
                            paramLabel = "ATN",
                            description = "Stake to lock; default: the protocol minimum.")
                    @Nullable
                    String stake,
            @Option(
                            names = "--keep",
                            paramLabel = "TIME",
                            defaultValue = "90d",
                            description = "For how long, such as 12h, 30d or 2y (default: ${DEFAULT-VALUE}).")
                    String keep,
            @Option(
                            names = "--address",
                            paramLabel = "HOST:PORT",
                            defaultValue = "127.0.0.1:9190",
                            description =
                                    "Where this machine listens and other nodes reach it (default: ${DEFAULT-VALUE}).")
                    String address,
            @Option(
                            names = "--out",
                            paramLabel = "FILE",
                            defaultValue = "provider.conf",
                            description = "A new file for the settings (default: ${DEFAULT-VALUE}).")
                    Path out)
            throws IOException {
        HostPort at = listening(address);
        if (!SIZE.matcher(capacity).matches()) {
            throw CliException.users(
                    "SIZE_INVALID", "--capacity is '" + capacity + "'", "write MiB, GiB or TiB, such as 50GiB");
        }
        Amount least = Parse.amount(price);
        Duration time = Parse.time("--keep", keep);
        if (Files.exists(out)) {
            throw CliException.users("FILE_EXISTS", out + " already exists", "name a new file with --out");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            var network = session.await(session.client().network());
            Optional<String> obstacle = ProviderReadiness.obstacle(
                    session.await(session.live().accept(Risk.OMISSION).client().committee())
                            .state());
            if (obstacle.isPresent()) {
                throw CliException.users(
                        "WRONG_PHASE", obstacle.get() + "; nothing was locked", ProviderReadiness.REMEDY);
            }
            long until = network.nowMillis() + time.toMillis();
            Amount locked = stake == null
                    ? session.await(session.client().law()).amount(Parameter.PROVIDER_STAKE)
                    : Parse.amount(stake);
            String settings = """
                    # Start it with: %s provider run --config %s --as %s --gateway HOST:PORT
                    autonet {
                      data-dir = "provider-data"
                      gateway { host = "%s", port = %d }
                      overlay { capacity = "%s", least-pay = "%s" }
                    }
                    """.formatted(
                            Program.called(),
                            TerminalText.escape(Program.word(out.toString())),
                            signer.name(),
                            at.host(),
                            at.port(),
                            capacity,
                            least);
            OutputFile.writeBytes(out, settings.getBytes(StandardCharsets.UTF_8));
            try {
                var unused = session.submit(key, ProviderStake.lock(network.id(), locked, until));
            } catch (RuntimeException e) {
                Files.delete(out);
                throw e;
            }
            output.print(new Report()
                    .with("provider", key.identity())
                    .with("locked", locked)
                    .with("until", Instant.ofEpochMilli(until))
                    .with("settings", out));
        }
        return 0;
    }

    private static HostPort listening(String address) {
        try {
            return HostPort.parse(address);
        } catch (IllegalArgumentException e) {
            throw CliException.users("ADDRESS_INVALID", "--address: " + e.getMessage());
        }
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the providers known to a node, with free space and price per GiB and day.",
            footer = "Example: autonet provider list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            output.print(new Report()
                    .with(
                            "providers",
                            nodes(session)
                                    .flatMap(node -> storage(node).stream()
                                            .map(offer -> new Report()
                                                    .with("provider", new Identity(Ids.hash(node.getIdentity())))
                                                    .with("address", node.getAddress())
                                                    .with("free", mebibytes(offer.capacity()))
                                                    .withCost("price", offer.price())))
                                    .toList()));
        }
        return 0;
    }

    private static String mebibytes(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    /** The one that answers, and those that it knows. */
    static Stream<OverlayNode> nodes(Session session) {
        var overlay = session.await(session.gateway().getOverlay(GetOverlayRequest.getDefaultInstance()));
        return Stream.concat(Stream.of(overlay.getSelf()), overlay.getNodesList().stream());
    }

    /** What a node says of the room that it has for others. */
    static Optional<Announcement> storage(OverlayNode node) {
        return node.getOffersList().stream()
                .map(OverlayCodec::fromProto)
                .filter(offer -> offer.service().equals(Announcement.STORAGE))
                .findFirst();
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a provider's paid storage and compute, earnings and failed storage proofs.",
            footer = "Example: autonet provider show")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin KeystoreOptions keystore,
            @Parameters(
                            paramLabel = "OWNER",
                            arity = "0..1",
                            description = "A name in the keystore, or the payee's address; default: the queried node.")
                    @Nullable
                    String owner) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            Identity keeper = owner == null ? node(session) : new Identity(keystore.owner(equipment, gateway, owner));
            AccountState account =
                    session.await(session.client().account(keeper.address())).state();
            var network = session.await(session.client().network());
            var earnings = new Earnings(keeper);
            long kept = 0;
            Amount locked = Amount.ZERO;
            List<Report> places = new ArrayList<>();
            for (ProcessId agreement : session.await(session.client().processes(AgreementRules.KIND))) {
                Standing standing = session.await(session.client().state(agreement, AgreementState.class))
                        .flatMap(AgreementState::standing)
                        .orElse(null);
                if (standing == null) {
                    continue;
                }
                earnings.add(session.entries(agreement, 0).stream()
                        .flatMap(entry -> entry.draft().events().stream())
                        .toList());
                for (var place : standing.keepers().entrySet()) {
                    if (place.getValue().identity().equals(keeper)) {
                        locked = locked.plus(place.getValue().bond());
                        kept += standing.terms().shardBytes();
                        places.add(report(agreement, standing, place.getKey(), place.getValue()));
                    }
                }
            }
            Report storage = earnings.addTo(new Report()
                            .with("provider", keeper)
                            .with("balance", account.balance())
                            .with("stake", ProviderStake.of(account, network.id(), network.nowMillis()))
                            .with("bonds", locked)
                            .with("kept bytes", kept))
                    .with("places", places);
            output.print(ComputeEarnings.addTo(storage, session, keeper));
        }
        return 0;
    }

    private static Identity node(Session session) {
        var self = session.await(session.gateway().getOverlay(GetOverlayRequest.getDefaultInstance()))
                .getSelf();
        return new Identity(Ids.hash(self.getIdentity()));
    }

    private static Report report(ProcessId agreement, Standing standing, int place, Keeper keeper) {
        return new Report()
                .with("agreement", agreement)
                .with("place", place)
                .with(
                        "period",
                        (standing.period() + 1) + " of " + standing.terms().periods())
                .with("pays", standing.terms().price())
                .with("bond", keeper.bond())
                .with("missed audits", keeper.silences())
                .with("next audit", Instant.ofEpochMilli(standing.dueMillis()));
    }
}
