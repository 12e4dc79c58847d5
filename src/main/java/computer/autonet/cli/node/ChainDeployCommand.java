package computer.autonet.cli.node;

import computer.autonet.adapter.chain.AnvilSettings;
import computer.autonet.adapter.chain.Committee;
import computer.autonet.adapter.chain.DeploymentTerms;
import computer.autonet.adapter.chain.GasPolicy;
import computer.autonet.adapter.chain.LocalNetwork;
import computer.autonet.adapter.chain.RemoteDeployment;
import computer.autonet.adapter.chain.TransactionPipeline;
import computer.autonet.adapter.chain.WalletFile;
import computer.autonet.port.ChainException;
import computer.autonet.port.ChainException.Reason;
import computer.autonet.port.keys.KeysException;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Password;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.output.OutputOptions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet chain deploy}. */
@Command(
        name = "deploy",
        mixinStandardHelpOptions = true,
        description =
                "Deploy all of Autonet's contracts on any EVM chain, once, and save their addresses. At first the "
                        + "wallet's key holds all tokens; the contracts belong to the DAO's timelock. "
                        + "Outside the local chain, the bridge takes deposits only with --signer and --referee.",
        footer = {
            "Example: autonet chain deploy --rpc https://rpc.example.org --wallet wallet.json \\",
            "           --password-file wallet.password",
            "A second run reuses the contracts that are already deployed."
        })
public final class ChainDeployCommand implements Callable<Integer> {
    private static final String PASSWORD = "AUTONET_WALLET_PASSWORD";
    private static final int GWEI_DIGITS = 9;
    /** Nothing that the user asked for was wrong. */
    private static final Set<Reason> NOT_THEIRS =
            EnumSet.of(Reason.UNREACHABLE, Reason.NOT_CONFIRMED, Reason.REQUEST_REFUSED, Reason.REVERTED);

    @Option(
            names = "--rpc",
            required = true,
            paramLabel = "URL",
            defaultValue = "${env:AUTONET_CHAIN_RPC}",
            description = "HTTP JSON-RPC URL of a chain node (AUTONET_CHAIN_RPC).")
    String rpc = "http://127.0.0.1:8545";

    @Option(
            names = "--wallet",
            required = true,
            paramLabel = "FILE",
            defaultValue = "${env:AUTONET_CHAIN_WALLET}",
            description = "The wallet file (version 3) of the key that pays (AUTONET_CHAIN_WALLET).")
    Path wallet = Path.of("wallet.json");

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description = "File whose first line is the wallet's password; else " + PASSWORD + ", else you are asked.")
    @Nullable
    Path passwordFile;

    @Option(names = "--chain-id", paramLabel = "NUMBER", description = "Refuse any other chain (default: accept any).")
    @Nullable
    Long chainId;

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            defaultValue = ".autonet/deployments",
            description = "Where addresses and pending transactions are kept, by chain (default: ${DEFAULT-VALUE}).")
    Path dataDir = Path.of(".autonet/deployments");

    @Option(
            names = "--confirmations",
            paramLabel = "N",
            defaultValue = "12",
            description = "Confirmations that a transaction needs (default: ${DEFAULT-VALUE}).")
    int confirmations = 12;

    @Option(
            names = "--tip-gwei",
            paramLabel = "GWEI",
            defaultValue = "1",
            description =
                    "Minimum priority fee per unit of gas; a higher suggestion of the chain is followed (default: ${DEFAULT-VALUE}).")
    BigDecimal tipGwei = BigDecimal.ONE;

    @Option(
            names = "--ceiling-gwei",
            paramLabel = "GWEI",
            defaultValue = "200",
            description = "Maximum fee per unit of gas, including the tip (default: ${DEFAULT-VALUE}).")
    BigDecimal ceilingGwei = BigDecimal.valueOf(200);

    @Option(
            names = "--time-scale",
            paramLabel = "N",
            defaultValue = "1",
            description = "Divides the contracts' durations; 1 on a public chain (default: ${DEFAULT-VALUE}).")
    long timeScale = 1;

    @Option(
            names = "--poll-millis",
            paramLabel = "MILLIS",
            converter = TimeConverters.Millis.class,
            defaultValue = "4000",
            description = "Interval for polling the chain (default: ${DEFAULT-VALUE}).")
    long pollMillis = 4000;

    @Option(
            names = "--signer",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Keys that sign checkpoints: at least 4. Each must stake as a coordinator before it signs.")
    List<String> signers = new ArrayList<>();

    @Option(
            names = "--referee",
            paramLabel = "ADDRESS",
            split = ",",
            description = "Keys that judge disputes: at least 3, none of them a signer.")
    List<String> referees = new ArrayList<>();

    @Option(
            names = "--test-keys",
            description = "For a test: allow any signers and referees, by default the wallet's key as both.")
    boolean testKeys;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Override
    public Integer call() {
        requireSense();
        URI url = rpcUrl();
        try {
            var done = RemoteDeployment.run(
                    new RemoteDeployment.Settings(
                            url,
                            chainId == null ? OptionalLong.empty() : OptionalLong.of(chainId),
                            dataDir.toAbsolutePath(),
                            timeScale,
                            transactions()),
                    WalletFile.open(wallet, password()),
                    this::terms,
                    System.err::println);
            System.err.println(done.fresh() ? "deployed" : "deployed by an earlier run");
            if (done.fresh()
                    && !terms(done.deployer(), done.addresses().chainId()).guarded()) {
                System.err.println("the bridge takes no deposits, because no --signer and --referee were given");
            } else if (!done.fresh() && !signers.isEmpty()) {
                System.err.println("its signers and referees are unchanged; use another --data-dir to deploy again");
            }
            new DeployedReport(done.addresses(), done.file())
                    .with("deployer", done.deployer())
                    .print(output.json());
            return 0;
        } catch (ChainException e) {
            throw told(e);
        } catch (KeysException e) {
            throw new UserError(e);
        }
    }

    /** What ends the command, with whose fault it is. */
    static RuntimeException told(ChainException e) {
        return NOT_THEIRS.contains(e.reason())
                ? CliException.ours(e.code(), e.problem(), e.remedy())
                : new UserError(e);
    }

    private void requireSense() {
        if (timeScale < 1) {
            throw new UserError("TIME_SCALE_INVALID", "the time scale is " + timeScale, "give 1 or more");
        }
        if (pollMillis < 1) {
            throw new UserError("POLL_INVALID", "--poll-millis " + pollMillis, "give 1 or more");
        }
        if (confirmations < 1) {
            throw new UserError("CONFIRMATIONS_INVALID", confirmations + " confirmations", "give 1 or more");
        }
        if (tipGwei.signum() < 0 || ceilingGwei.compareTo(tipGwei) <= 0) {
            throw new UserError(
                    "GAS_POLICY_INVALID",
                    "a tip of " + tipGwei + " gwei under a ceiling of " + ceilingGwei,
                    "give a tip of 0 or more and a ceiling above it");
        }
        if (signers.isEmpty() != referees.isEmpty()) {
            throw new UserError(
                    "SEATS_INVALID", "only one of --signer and --referee is given", "give both, or neither");
        }
    }

    /** Parsed here, because picocli's message for a malformed URL would repeat its API key. */
    private URI rpcUrl() {
        try {
            URI url = URI.create(rpc);
            if (url.getHost() != null && List.of("http", "https").contains(String.valueOf(url.getScheme()))) {
                return url;
            }
        } catch (IllegalArgumentException e) {
            // Refused below.
        }
        throw new UserError("RPC_INVALID", "the RPC URL is not an HTTP address", "give http://HOST:PORT or https://…");
    }

    DeploymentTerms terms(String deployer, long chain) {
        DeploymentTerms singleKey = LocalNetwork.terms(deployer, timeScale);
        boolean test = testKeys || chain == AnvilSettings.LOCAL_CHAIN;
        if (signers.isEmpty()) {
            return test ? singleKey : singleKey.unguarded();
        }
        DeploymentTerms terms = singleKey.guardedBy(seats("--signer", signers), seats("--referee", referees));
        if (!test) {
            terms.requireIndependentKeys();
        }
        return terms;
    }

    private static Committee seats(String option, List<String> addresses) {
        try {
            return Committee.ofAddresses(
                    addresses, Law.FIRST.minimumStake(Role.COORDINATOR).units());
        } catch (IllegalArgumentException e) {
            throw new UserError(
                    "SEATS_INVALID",
                    option + ": " + e.getMessage(),
                    "give distinct addresses, each 0x and 40 hex digits",
                    e);
        }
    }

    private TransactionPipeline.Settings transactions() {
        var usual = TransactionPipeline.Settings.PUBLIC;
        return new TransactionPipeline.Settings(
                new GasPolicy(wei(tipGwei), wei(ceilingGwei), usual.gas().limitPercent()),
                confirmations,
                usual.maxPending(),
                usual.roomWithin(),
                Duration.ofMillis(pollMillis),
                usual.stuckAfter(),
                usual.settleAfter());
    }

    private static BigInteger wei(BigDecimal gwei) {
        return gwei.movePointRight(GWEI_DIGITS).toBigInteger();
    }

    private String password() {
        return new String(Password.find(passwordFile, PASSWORD, "the wallet's", "Password of " + wallet + ": "));
    }
}
