package computer.autonet.cli.cloud;

import computer.autonet.adapter.workload.WorkloadManifest;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.ClientCommands;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.deployment.ActiveVersion;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.service.cloud.CircleSigners;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.DeploymentWatcher;
import computer.autonet.service.cloud.LogToken;
import computer.autonet.service.cloud.ReplicaProbe;
import computer.autonet.service.cloud.ReplicaRoute;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet cloud}: deployments. */
@Command(
        name = "cloud",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Run a service in providers' sandboxes, once its owners have signed each version.")
public final class CloudCommands implements Runnable {
    static final String FOLDER = "A folder with a cloud.json.";

    private static final long MAX_PROBE_MILLIS = 5_000;

    private final CliContext context;

    @Spec
    CommandSpec spec = CommandSpec.create();

    /** The arguments of a command about one deployment. */
    static final class Target {
        @Mixin
        OutputOptions output = new OutputOptions();

        @Mixin
        GatewayOptions gateway = new GatewayOptions();

        @Parameters(index = "0", paramLabel = "ID", description = "The deployment.")
        String id = "";

        ProcessId in(Session session) {
            return session.process(DeploymentRules.KIND, id);
        }
    }

    public CloudCommands(CliContext context) {
        this.context = context;
    }

    /** With its subcommands; {@code next} as in {@link ClientCommands#line}. */
    public CommandLine line(String next) {
        return ClientCommands.line(this, next).addSubcommand(new CloudProposeCommand(context));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(), "give a command: pack, propose, list, show, logs, watch, scale, stop or pin");
    }

    @Command(
            name = "pack",
            mixinStandardHelpOptions = true,
            description = "Compute a folder's manifest offline, to compare it with a proposal's.",
            footer = "Example: autonet cloud pack ./app")
    int pack(@Mixin OutputOptions output, @Parameters(paramLabel = "DIR", description = FOLDER) Path folder)
            throws IOException {
        WorkloadManifest manifest = WorkloadFolder.open(folder).pack();
        output.print(new Report()
                .with("manifest", manifest.id())
                .with("command", String.join(" ", manifest.settings().command()))
                .with("files", manifest.files().size() + manifest.lazy().size())
                .with("archive bytes", manifest.archive().size())
                .with("lazy bytes", manifest.lazyBytes()));
        return 0;
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List deployments.",
            footer = "Example: autonet cloud list")
    int list(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(context.connector())) {
            var cloud = new CloudClient(session.client());
            output.print(new Report()
                    .with(
                            "deployments",
                            cloud.deployments().stream()
                                    .flatMap(id ->
                                            cloud.find(id).map(state -> DeploymentReport.summary(id, state)).stream())
                                    .toList()));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show a deployment's terms, the URLs of its replicas, and its bill.",
            footer = "Example: autonet cloud show deployment:1234abcd")
    int show(@Mixin Target target) {
        try (Session session = target.gateway.open(context.connector())) {
            target.output.print(DeploymentReport.details(session, target.in(session)));
        }
        return 0;
    }

    @Command(
            name = "logs",
            mixinStandardHelpOptions = true,
            description = "Print the last 64 KiB of each replica's output, for a member of the circle.",
            footer = "Example: autonet cloud logs deployment:1234abcd --as alice")
    int logs(@Mixin Target target, @Mixin SignerOptions signer) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = target.gateway.open(context.connector())) {
            var cloud = new CloudClient(session.client());
            ProcessId id = target.in(session);
            DeploymentState state = cloud.state(id);
            if (!cloud.circle(state.circle().orElseThrow()).members().containsKey(key.identity())) {
                throw CliException.users("NOT_A_MEMBER", "only the circle's members read logs", "name one with --as");
            }
            var probe = new ReplicaProbe();
            boolean answered = false;
            for (Identity provider : state.bills().keySet()) {
                Optional<String> log = CloudClient.await(probe.get(
                        state.bill(provider).endpoint(),
                        id,
                        ReplicaRoute.LOG,
                        Map.of(LogToken.HEADER, LogToken.sign(key, id, provider, cloud.nowMillis()))));
                log.ifPresentOrElse(
                        text -> text.lines()
                                .forEach(line -> target.output.line(
                                        provider.brief() + "  " + line,
                                        new Report().with("provider", provider).with("line", line))),
                        () -> target.output.progress(provider.brief() + " has no log or does not answer"));
                answered |= log.isPresent();
            }
            if (!answered) {
                throw CliException.ours("NO_REPLICA", "no provider returned a log", "see cloud show");
            }
        }
        return 0;
    }

    @Command(
            name = "watch",
            mixinStandardHelpOptions = true,
            description = "As the watcher, probe the replicas and report those that are down, until Ctrl-C.",
            footer = "Example: autonet cloud watch deployment:1234abcd --rate 20 --as bot")
    int watch(
            @Mixin Target target,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--rate",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Scale to this many requests per second and replica. Default: no scaling.")
                    double rate,
            @Option(
                            names = "--trust-probes",
                            description =
                                    "Report replicas down even if many are unreachable. Check this machine's connection first.")
                    boolean trustProbes)
            throws InterruptedException {
        if (!Double.isFinite(rate) || rate < 0) {
            throw CliException.users("FLAG_INVALID", "--rate is " + rate, "give a positive number");
        }
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = target.gateway.open(context.connector())) {
            var cloud = new CloudClient(session.client());
            ProcessId id = target.in(session);
            ApprovedTerms terms = active(cloud.state(id)).terms();
            if (!terms.watcher().equals(Optional.of(key.identity()))) {
                throw CliException.users(
                        "NOT_AUTHORISED",
                        signer.name() + " is not the watcher",
                        "name it with cloud propose --update --watcher, or use cloud show");
            }
            var watcher = new DeploymentWatcher(
                    cloud,
                    key,
                    id,
                    rate,
                    trustProbes,
                    line -> target.output.line(line, new Report().with("event", line)));
            while (turn(watcher, target.output)) {
                Thread.sleep(Math.min(MAX_PROBE_MILLIS, terms.periodMillis() / 4));
            }
        }
        return 0;
    }

    private static boolean turn(DeploymentWatcher watcher, OutputOptions output) {
        try {
            return watcher.turn();
        } catch (UnreachableException | RefusedException e) {
            if (e instanceof RefusedException refused && refused.is(Code.NOT_AUTHORISED)) {
                throw e;
            }
            output.progress("will retry: " + e.getMessage());
            return true;
        }
    }

    @Command(
            name = "scale",
            mixinStandardHelpOptions = true,
            description = "As the watcher, set the number of replicas within the approved bounds.",
            footer = "Example: autonet cloud scale deployment:1234abcd --replicas 3 --as bot")
    int scale(
            @Mixin Target target,
            @Mixin SignerOptions signer,
            @Option(names = "--replicas", required = true, paramLabel = "N", description = "The new target.")
                    int replicas) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = target.gateway.open(context.connector())) {
            target.output.print(
                    Reports.applied(session.submit(key, target.in(session), new DeploymentCommand.Scale(replicas))));
        }
        return 0;
    }

    @Command(
            name = "stop",
            mixinStandardHelpOptions = true,
            description = "Ask the circle to stop a deployment and take back the rest of its budget.",
            footer = "Example: autonet cloud stop deployment:1234abcd --as alice")
    int stop(@Mixin Target target, @Mixin SignerOptions signer) {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = target.gateway.open(context.connector())) {
            ProcessId id = target.in(session);
            DeploymentState state = new CloudClient(session.client()).state(id);
            active(state);
            var proposer = new CircleProposer(session, key, state.circle().orElseThrow());
            AccountCommand.Lock lock = DeploymentCommand.Stop.lock(id, session.nowMillis());
            proposer.check(lock.amount(), Amount.ZERO);
            target.output.print(proposer.propose("Stop " + id.brief(), lock));
        }
        return 0;
    }

    @Command(
            name = "pin",
            mixinStandardHelpOptions = true,
            description = {
                "Print the pin with which a provider verifies a circle's hybrid signatures.",
                "Check every address with its owner before you hand the pin to a provider."
            },
            footer = "Example: autonet cloud pin dao:1234abcd")
    int pin(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The circle.") String circle) {
        try (Session session = gateway.open(context.connector())) {
            session.require(RulesFeature.HYBRID_SIGNATURES);
            ProcessId id = session.process(Kind.DAO, circle);
            CircleSigners signers = new CloudClient(session.client()).signers(id);
            output.print(new Report()
                    .with("pin", id + "@" + signers.pin(id))
                    .with("signatures", signers.threshold())
                    .with("last change", signers.lastChange())
                    .with(
                            "members",
                            signers.members().stream()
                                    .map(member -> new Report().with("address", member.toString()))
                                    .toList()));
        }
        return 0;
    }

    private static ActiveVersion active(DeploymentState state) {
        return state.active()
                .orElseThrow(() -> CliException.users("WRONG_PHASE", "no version is active", "see cloud show"));
    }
}
