package computer.autonet.cli.cloud;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet cloud propose}: uploads a build and asks a circle to run it. */
@Command(
        name = "propose",
        mixinStandardHelpOptions = true,
        description = {"Upload a folder and ask a circle to run exactly this build.", "The uploaded files are public."},
        footer = "Example: autonet cloud propose ./app --circle dao:1234abcd --replicas 2..5 --budget 50 --as alice")
final class CloudProposeCommand implements Callable<Integer> {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,9})(?:(?:[.][.]|-)(\\d{1,9}))?");

    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(paramLabel = "DIR", description = CloudCommands.FOLDER)
    Path path = Path.of("");

    @Option(names = "--circle", required = true, paramLabel = "ID", description = "The circle that controls and pays.")
    String circle = "";

    @Option(
            names = "--update",
            paramLabel = "ID",
            description = "Replace this deployment's build and all its terms, instead of creating one.")
    @Nullable
    String update;

    @Option(
            names = "--budget",
            required = true,
            paramLabel = "ATN",
            description = "Locked in the circle's treasury; the unspent part returns.")
    String budget = "";

    @Option(
            names = "--replicas",
            paramLabel = "RANGE",
            description = "A number, or the watcher's bounds, such as 2..5 (default: ${DEFAULT-VALUE}).")
    String replicas = "1";

    @Option(
            names = "--price",
            paramLabel = "ATN",
            description = "Pay per replica and period (default: ${DEFAULT-VALUE}).")
    String price = "0.001";

    @Option(
            names = "--period",
            paramLabel = "TIME",
            description = "Billing period, 1s to 1d (default: ${DEFAULT-VALUE}).")
    String period = "1m";

    @Option(
            names = "--bond",
            paramLabel = "ATN",
            description = "What a provider locks during its lease (default: ${DEFAULT-VALUE}).")
    String bond = "1";

    @Option(
            names = "--start-timeout",
            paramLabel = "TIME",
            description = "A provider's time to fetch and start (default: ${DEFAULT-VALUE}).")
    String startTimeout = "5m";

    @Option(
            names = "--keep",
            paramLabel = "TIME",
            description = "Run at most this long from now (default: ${DEFAULT-VALUE}).")
    String keep = "90d";

    @Option(
            names = "--watcher",
            paramLabel = "KEY",
            description = "Address or keystore name that may run cloud watch. Default: none.")
    @Nullable
    String watcher;

    CloudProposeCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        Amount funds = Parse.amount(budget);
        long lifeMillis = Parse.time("--keep", keep).toMillis();
        WorkloadFolder folder = WorkloadFolder.open(path);
        WorkloadManifest manifest = folder.pack();
        ApprovedTerms terms = terms(folder, manifest);
        terms.unfit(funds).ifPresent(refusal -> {
            throw CliException.users(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
        if (lifeMillis <= 2 * terms.periodMillis() || lifeMillis > DeploymentRules.MAX_LIFE_MILLIS) {
            throw CliException.users(
                    "FLAG_INVALID", "--keep is " + keep, "give more than two periods and at most 400d");
        }
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            if (update == null) {
                session.await(session.client().requireCurrentRules());
            }
            var cloud = new CloudClient(session.client());
            var proposer = new CircleProposer(session, key, session.process(Kind.DAO, circle));
            proposer.check(funds, new Amount(BigInteger.ONE));
            Optional<ProcessId> existing =
                    Optional.ofNullable(update).map(text -> session.process(DeploymentRules.KIND, text));
            long version = existing.map(id -> nextVersion(cloud.state(id), proposer.circle()))
                    .orElse(1L);
            output.progress("uploading " + path);
            if (!folder.upload(cloud, key, manifest.archive().size() + manifest.lazyBytes())
                    .id()
                    .equals(terms.manifest())) {
                throw CliException.users("FILE_CHANGED", path + " changed during the upload", "propose it again");
            }
            ProcessId id = existing.orElseGet(() -> session.submit(
                            key,
                            new AccountCommand.Create(new DeploymentCommand.Found(key.identity(), proposer.circle())))
                    .created()
                    .get(0));
            output.print(proposer.propose(
                            "Run version " + version + " of " + id.brief(),
                            DeploymentCommand.Approve.lock(id, version, terms, funds, session.nowMillis() + lifeMillis))
                    .with("manifest", terms.manifest())
                    .with("watcher", DeploymentReport.watcher(terms)));
        }
        return 0;
    }

    private static long nextVersion(DeploymentState state, ProcessId circle) {
        if (!state.circle().equals(Optional.of(circle))) {
            throw CliException.users(
                    "NOT_YOURS", "the deployment belongs to " + state.circle().orElseThrow(), "name that circle");
        }
        return state.version() + 1;
    }

    private ApprovedTerms terms(WorkloadFolder folder, WorkloadManifest manifest) throws IOException {
        Matcher range = RANGE.matcher(replicas);
        if (!range.matches()) {
            throw CliException.users(
                    "FLAG_INVALID", "--replicas is '" + replicas + "'", "write a number or a range, such as 2..5");
        }
        int min = Integer.parseInt(range.group(1));
        return new ApprovedTerms(
                manifest.id(),
                min,
                range.group(2) == null ? min : Integer.parseInt(range.group(2)),
                Parse.amount(price),
                Parse.amount(bond),
                Parse.time("--period", period).toMillis(),
                Parse.time("--start-timeout", startTimeout).toMillis(),
                Optional.ofNullable(watcher).map(name -> new Identity(signer.owner(context.keyFiles(), name))),
                folder.providers());
    }
}
