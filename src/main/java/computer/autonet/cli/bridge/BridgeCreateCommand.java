package computer.autonet.cli.bridge;

import computer.autonet.adapter.chain.AnvilSettings;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeDeployment;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet bridge create}. */
@Command(
        name = "create",
        mixinStandardHelpOptions = true,
        description = "Deploy the contracts, create the bridge process, and lock the supply on the chain. "
                + "Repeat the command to resume after an interruption.",
        footer = {
            "Example: autonet bridge create --signer A,B,C,D --referee E,F,G \\",
            "           --outside 20000 --rpc URL --wallet w.json --as owner"
        })
final class BridgeCreateCommand implements Runnable {
    /** The contract holds at most 64 checkpoints during a challenge window of 7 days. */
    private static final Duration INTERVAL = Duration.ofHours(3);

    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions owner = new SignerOptions();

    @Mixin
    ChainOptions chain = new ChainOptions();

    @Option(
            names = "--signer",
            required = true,
            split = ",",
            paramLabel = "ADDRESS",
            description = "Keys that sign checkpoints: at least 4 outside the local chain.")
    List<String> signers = new ArrayList<>();

    @Option(
            names = "--standby",
            split = ",",
            paramLabel = "ADDRESS",
            description = "Further keys that get a seat when they bond.")
    List<String> standby = new ArrayList<>();

    @Option(
            names = "--referee",
            required = true,
            split = ",",
            paramLabel = "ADDRESS",
            description = "Keys that judge challenges: at least 3 others outside the local chain.")
    List<String> referees = new ArrayList<>();

    @Option(
            names = "--outside",
            required = true,
            paramLabel = "AMOUNT",
            description = "ATN that move from your account to the wallet, for bonds and trade.")
    String outside = "";

    @Option(
            names = "--steward",
            paramLabel = "OWNER",
            description =
                    "The circle (dao:HEX) or identity that can replace the signers in the cluster. Default in tests: you.")
    @Nullable
    String steward;

    @Option(
            names = "--confirmations",
            paramLabel = "N",
            description =
                    "Depth at which signers accept a block; above 1 it must also be finalized (default: 12; local chain: 1).")
    @Nullable
    Integer confirmations;

    @Option(
            names = "--time-scale",
            paramLabel = "N",
            description =
                    "Divides the contracts' durations and the 3 hours between checkpoints; at most 28 on a public chain (default: 1; local chain: 3600).")
    @Nullable
    Long timeScale;

    @Option(names = "--test-keys", description = "For a test: allow any signers and referees, and no steward.")
    boolean testKeys;

    BridgeCreateCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public void run() {
        var members = new BridgeMembers(
                SignerSet.of(0, ChainOptions.addresses(signers.stream()), BridgeSetup.BOND),
                ChainOptions.addresses(Stream.concat(signers.stream(), standby.stream())),
                ChainOptions.addresses(referees.stream()));
        Amount reserve = ChainOptions.positive(outside);
        SigningKey key = owner.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            session.require(RulesFeature.BRIDGES);
            BridgeDeployment deployment = deployment(members);
            Amount quorum = session.await(session.client().genesis())
                    .issued()
                    .getOrDefault(Asset.ATN, Amount.ZERO)
                    .share(1, 10);
            if (!reserve.covers(quorum)) {
                output.progress("warning: the contracts' DAO cannot replace signers or referees until its quorum of "
                        + quorum.briefUp() + " ATN is outside the bridge");
            }
            Hash authority = steward == null ? key.identity().address() : owner.owner(context, gateway, steward);
            BridgeLog log = new BridgeSetup(deployment, reserve, INTERVAL.dividedBy(deployment.timeScale()), authority)
                    .run(session, key, chain.wallet(), output::progress);
            try (BridgeConnection link = chain.read(log)) {
                output.print(new BridgeReport(log, Optional.of(link)).report(Optional.empty(), session.nowMillis()));
            }
        }
    }

    private BridgeDeployment deployment(BridgeMembers members) {
        boolean local = BridgeDeployment.chainId(chain.url()) == AnvilSettings.LOCAL_CHAIN;
        long scale = Objects.requireNonNullElse(timeScale, local ? 3_600L : 1L);
        int depth = Objects.requireNonNullElse(confirmations, local ? 1 : 12);
        if (scale < 1 || scale > INTERVAL.toSeconds() || depth < 1) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "--time-scale " + scale + " with --confirmations " + depth,
                    "give 1 to " + INTERVAL.toSeconds() + ", and 1 or more");
        }
        if (!local
                && !testKeys
                && (steward == null || members.candidates().stream().anyMatch(members.referees()::contains))) {
            throw CliException.users(
                    "KEYS_NOT_INDEPENDENT",
                    steward == null ? "no steward is named" : "a referee is also a signer or on standby",
                    "give --steward and separate keys, or add --test-keys for a test");
        }
        return new BridgeDeployment(chain.url(), members, scale, depth, testKeys);
    }
}
