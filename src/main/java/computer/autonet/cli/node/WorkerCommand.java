package computer.autonet.cli.node;

import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.device.EngineOption;
import computer.autonet.client.Risk;
import computer.autonet.client.Timer;
import computer.autonet.client.Witness;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.CachingTrainer;
import computer.autonet.engine.work.training.LocalBlobs;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.log.TerminalLog;
import computer.autonet.service.work.AutoJoiner;
import computer.autonet.service.work.AutoMarkets;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.JoinPolicy;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.service.work.SolverBriefing;
import computer.autonet.service.work.StakeReturn;
import computer.autonet.service.work.WorkReporter;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ConsolePaths;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.Profile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./autonet worker}: one participant outside the cluster, with the engine of a node (NODE-06). */
@Command(
        name = "worker",
        mixinStandardHelpOptions = true,
        description = {
            "Earn with this machine: train for projects, and sell inference.",
            "Works for one project until it is complete, or with --auto for any project or market that pays."
        },
        footer = {
            "Example: autonet worker --gateway 127.0.0.1:9090 --role solver --project project:HEX \\",
            "           --keystore me.p12 --password-file me.password --as me --data digits --share 6/7",
            "         autonet worker --gateway 127.0.0.1:9090 --as bob --auto --min-pay 1 --max-stake 500",
            "After network join: autonet worker --auto",
            "For a bounty: autonet worker --project project:HEX --data mine.csv"
        })
public final class WorkerCommand implements Callable<Integer> {
    private static final long RETURN_SECONDS = 15;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayAddress gateway = new GatewayAddress();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Mixin
    DataOptions data = new DataOptions();

    @Mixin
    SharingOptions sharing = new SharingOptions();

    @Mixin
    EngineOption compute = new EngineOption();

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            description = "proposer, solver, coordinator or aggregator (default: ${DEFAULT-VALUE}).")
    String role = "solver";

    @Option(names = "--project", paramLabel = "ID", description = "The project to work for.")
    String project = "";

    @Option(
            names = "--auto",
            description =
                    "Instead of --project: join funded projects that supply their own data and that this machine can compute in time, and leave idle ones. Coordinators and aggregators also join bounties.")
    boolean auto;

    @Option(
            names = "--min-pay",
            paramLabel = "ATN",
            description = "With --auto: the least that a project must pay for one update. Default: anything.")
    String minPay = "0";

    @Option(
            names = "--approved-by",
            paramLabel = "COURT",
            description =
                    "With --auto: join only projects whose description this court has approved (see judge review).")
    String approvedBy = "";

    @Option(
            names = "--max-stake",
            paramLabel = "ATN",
            description = "With --auto: the most to have staked in all. Default: the whole balance.")
    String maxStake = "";

    @Option(
            names = "--stay",
            description =
                    "When stopped, stay in projects that have not begun or are paused, for a restart. By default the worker leaves them, which releases its stakes.")
    boolean stay;

    @Option(
            names = "--dry-run",
            description =
                    "Only check --data against the project, and say what would be disclosed. Stakes and uploads nothing.")
    boolean dryRun;

    @Option(
            names = "--accept-court",
            paramLabel = "ID",
            description =
                    "A court that may slash your stake, by its full id; repeatable. Projects that name another court are not joined.")
    List<String> acceptedCourts = List.of();

    @Mixin
    SellerOptions selling = new SellerOptions();

    @Mixin
    ThreadsOption cores = new ThreadsOption();

    @Option(
            names = "--low-priority",
            description = "Let other programs have the processor first. Deadlines still apply.")
    boolean lowPriority;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Option(names = "--stake", paramLabel = "ATN", description = "Stake to lock; default: twice the role's minimum.")
    @Nullable
    String stake;

    @Option(
            names = "--work-dir",
            paramLabel = "DIR",
            defaultValue = ".autonet/worker",
            description =
                    "Folder that stores unfinished work for crash recovery (default: the profile's, or ${DEFAULT-VALUE}).")
    Path workDir = Path.of(".autonet", "worker");

    @Option(
            names = "--work-size",
            paramLabel = "SIZE",
            defaultValue = "20GiB",
            description = "Size limit of --work-dir, at least 2GiB (default: ${DEFAULT-VALUE}).")
    String workSize = "20GiB";

    @Option(
            names = "--certificate",
            paramLabel = "HEX",
            description = "Id of a checkpoint from a trusted source (committee show); the node's history must "
                    + "contain it. Default: the last checkpoint seen with this --work-dir, or the profile's.")
    @Nullable
    String certificate;

    @Override
    public Integer call() {
        ParticipantConfig job = job();
        int trainingThreads = cores.count();
        job.requireReadable();
        if (dryRun) {
            return checkData(job);
        }
        JoinPolicy policy = JoinPolicy.parse(minPay, maxStake)
                .withApproval(
                        approvedBy.isEmpty()
                                ? ""
                                : gateway.process(Kind.COURT, approvedBy).toString());
        List<ProcessId> courts = JoinPolicy.courts(acceptedCourts);
        long workBytes = workBytes();
        Optional<SellerPolicy> sales = selling.policy(gateway, !approvedBy.isEmpty());
        ModelCache bases = ModelCache.ofUser();
        Optional<ProcessId> target = auto ? Optional.empty() : Optional.of(gateway.process(Kind.PROJECT, project));
        KeyFiles.Store keys = signer.open(new Pkcs12KeyFiles());
        SigningKey key = keys.signer(signer.name());
        Identity me = key.identity();
        var console = new Console(new EventPrinter(output), true);
        if (lowPriority && !Boolean.getBoolean("autonet.low-priority")) {
            output.progress("warning: --low-priority needs the autonet launcher; in a container, lower its CPU shares");
        }
        WorkerEngine.Opened computing = engine().open(trainingThreads, console);
        var trainer = computing.trainer();
        ExecutorService threads = Executors.newFixedThreadPool(2, DaemonThreads.named("autonet-work"));
        var doings = new WorkReporter(console, true);
        var ending = new Ending(console, new AtomicBoolean(), new CompletableFuture<>());
        if (!new GivenFlags(spec).has("--work-dir")) {
            workDir = gateway.profile().flatMap(Profile::workDir).orElse(workDir);
        }
        var seen = new KnownCertificate(WorkingFolder.create(workDir));
        var past = new CertifiedPast(
                seen.trusted(certificate, gateway),
                Timer.MACHINE::millis,
                new WorkerFindings(gateway, seen, console, ending.over()));
        try (var outside = RemoteNode.connect(gateway, past.witness(), seen.trusted(certificate, gateway));
                past) {
            var client = outside.client();
            engine().checkProject(() -> client.live()
                    .accept(Risk.DISPLAY)
                    .project(target.orElseThrow())
                    .toCompletableFuture()
                    .join()
                    .state());
            NativeBulk.useForSealing();
            var store = WorkFolder.bounded(workDir, workBytes);
            var caching = new CachingTrainer(trainer.withBlobs(new LocalBlobs(store).orElse(bases, client, threads)));
            var engine = new WorkEngine(client, caching, store, threads, outside::serving, doings);
            engine.acceptCourts(courts);
            engine.joins(auto);
            past.follow(client, engine.committee());
            ending.throwIfFailed();
            // Workers may share the folder.
            var snapshot = new SnapshotDatabase(
                    workDir.resolve(key.identity() + ".certified"), workDir.resolve(key.identity() + ".snapshot"));
            try (var certifier = new Certifier(client, engine::members, outside::serving, snapshot)
                            .sharing(engine.committee())
                            .trusting(past, Optional.ofNullable(certificate).map(Hash::ofHex))
                            .start();
                    var work = new ProjectWork(client, engine, keys, List.of(job), threads, auto ? console : ending);
                    var joiner = auto ? new AutoJoiner(client, work, keys, List.of(job), policy, console) : null;
                    var markets = joiner != null && sales.isPresent()
                            ? new AutoMarkets(
                                    joiner,
                                    work,
                                    sales.get(),
                                    AutoMarkets.JuryService.ON_DEMAND,
                                    trainer,
                                    computing.models(),
                                    console)
                            : null) {
                var stopped = new AtomicBoolean();
                var stakes = new StakeReturn(client, key, signer.name(), job.role(), console);
                BiPredicate<ProcessId, ProjectTerms> leaves = (id, terms) ->
                        !stay && target.map(id::equals).orElseGet(() -> AutoJoiner.hasUseFor(terms, job.role()));
                Runtime.getRuntime()
                        .addShutdownHook(new Thread(
                                () -> stop(work, markets, () -> stakes.stop(leaves), stopped, ending.over(), console),
                                "autonet-stop"));
                console.say(
                        "worker",
                        me + " at " + gateway.address(),
                        event -> event.with("identity", me).with("gateway", gateway.address()));
                String page = ConsolePaths.identity(key.identity().address());
                console.say(
                        "console",
                        "for your earnings see account show, " + ConsolePaths.directions(gateway.address(), page),
                        event -> event.with("path", page));
                outside.watchKey(
                        key,
                        joiner != null ? () -> start(joiner, markets) : () -> work.project(target.orElseThrow()),
                        node -> ending.over().completeExceptionally(inUse(node)));
                String why = ending.why();
                if (stopped.get()) {
                    return 0;
                }
                if (!why.isEmpty()) {
                    throw new UserError("WORK_IMPOSSIBLE", why, "fix that and start again");
                }
                // A coordinator also sits on the network's committee, whose next beacon would wait for it and charge
                // it.
                RunningNode.leave(work, console);
                // Read before it leaves, which removes its earnings from the roster.
                var last = (ProjectState.Founded) client.project(target.orElseThrow())
                        .toCompletableFuture()
                        .join()
                        .state();
                returnStake(stakes, target.orElseThrow(), last, job.role(), console);
                if (!ending.joined().get()) {
                    throw new UserError(
                            "PROJECT_COMPLETE",
                            target.orElseThrow() + " had published its last round before this worker started",
                            "name a project that is still running");
                }
                int recorded = BountyStatus.of(last)
                        .filter(bounty -> job.role() == Role.SOLVER)
                        .map(bounty -> bounty.roundsWorkedBy(me))
                        .orElse(0);
                conclude(
                        console, last.roster().get(new MemberKey(job.role(), me)), Math.max(recorded, doings.rounds()));
                return 0;
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private WorkerEngine engine() {
        return new WorkerEngine(compute.choice());
    }

    private int checkData(ParticipantConfig job) {
        if (auto || job.role() != Role.SOLVER) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--dry-run checks a solver's data for one project",
                    "give --project and --data, without --auto or --role");
        }
        ProcessId id = gateway.process(Kind.PROJECT, project);
        try (var node = RemoteNode.connect(gateway, Witness.NONE)) {
            SolverBriefing.DryRun checked = SolverBriefing.dryRun(node.client(), id, job, output::progress);
            var report = new Report()
                    .with("project", id)
                    .with("rows", checked.briefing().examples().count());
            checked.briefing().facts().forEach(report::with);
            output.print(report.with("recomputed", checked.recomputed())
                    .with("result", "the data fits; nothing was staked or uploaded"));
        }
        return 0;
    }

    private static void start(AutoJoiner joiner, @Nullable AutoMarkets markets) {
        joiner.start();
        Optional.ofNullable(markets).ifPresent(AutoMarkets::start);
    }

    /** LEASE-10: two programs with one key would use up each other's nonces. */
    private UserError inUse(String node) {
        return new UserError(
                "IDENTITY_IN_USE",
                "the node at " + node + " runs with the key of '" + signer.name() + "'",
                "give this worker a key of its own (key create), or let that node do the work (autonet.work)");
    }

    /** JOIN-09. The work is done and paid, so a failure here only leaves the commands to the user. */
    private void returnStake(StakeReturn stakes, ProcessId id, ProjectState.Founded last, Role held, Console console) {
        try {
            stakes.finish(id, last);
        } catch (CompletionException e) {
            String what = "its stake may still be locked (" + Causes.of(e).getMessage()
                    + "); run: autonet project leave --as " + signer.name() + " --role " + held.label() + " " + id
                    + ", then account withdraw";
            console.say(
                    "trouble",
                    signer.name() + ": " + what,
                    event -> event.with("who", signer.name()).with("what", what));
        }
    }

    /** What became of it, when the project is complete. */
    private static void conclude(Console console, @Nullable Member member, int rounds) {
        String text;
        if (rounds > 0) {
            text = "worked in " + rounds + (rounds == 1 ? " round" : " rounds");
        } else if (member == null) {
            text = "never worked: the last round had begun before its stake arrived";
        } else if (!member.earned().isZero() || !member.charged().isZero()) {
            text = "did no work since this command started";
        } else {
            text = "never worked: not selected for any round";
        }
        Amount earned = member == null ? Amount.ZERO : member.earned();
        Amount charged = member == null ? Amount.ZERO : member.charged();
        console.say(
                "done",
                text + ", earned " + earned.brief() + " ATN, charged " + charged.brief() + " ATN",
                event -> event.with("rounds", rounds)
                        .with("what", text)
                        .with("earned", earned)
                        .with("charged", charged));
    }

    private static void stop(
            ProjectWork work,
            @Nullable AutoMarkets markets,
            Runnable returnStakes,
            AtomicBoolean stopped,
            CompletableFuture<String> over,
            Console console) {
        SecondSignal.ends();
        TerminalLog.silenceLibraries();
        // Read first: the project may complete during the last duties, and the program ends before the stake is
        // returned.
        boolean interrupted = !over.isDone();
        // Also if its project has just ended: the program ends with this hook, whatever else is under way.
        if (!over.isCompletedExceptionally()) {
            Optional.ofNullable(markets).ifPresent(AutoMarkets::leave);
            RunningNode.leave(work, console);
        }
        if (interrupted) {
            // A node that does not answer must not hold up the stop.
            CompletableFuture.runAsync(returnStakes)
                    .orTimeout(RETURN_SECONDS, TimeUnit.SECONDS)
                    .exceptionally(unanswered -> null)
                    .join();
        }
        stopped.set(true);
        if (over.complete("")) {
            work.close();
            RunningNode.end(console);
        }
    }

    private ParticipantConfig job() {
        Role parsed = ParticipantConfig.role(role);
        engine().checkRole(parsed, auto);
        Stake locked = stake == null ? Stake.USUAL : ParticipantConfig.stake(stake);
        if (auto != project.isEmpty()) {
            throw new ParameterException(spec.commandLine(), "give either --project or --auto");
        }
        if (auto && data.set != null) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--auto joins only projects that supply their own data",
                    "leave out --data, or name a --project");
        }
        if (!auto && !approvedBy.isEmpty()) {
            throw new UserError("FLAG_INVALID", "--approved-by applies only to --auto", "leave it out");
        }
        if (!auto && !(minPay.equals("0") && maxStake.isEmpty())) {
            throw new UserError("FLAG_INVALID", "--min-pay and --max-stake apply only to --auto", "leave them out");
        }
        new GivenFlags(spec).onlyWith("--auto", "--court", "--min-price");
        // Only the project's terms say whether a solver or proposer needs data.
        return parsed == Role.SOLVER || parsed == Role.PROPOSER
                ? new ParticipantConfig(parsed, signer.name(), locked, data.data(sharing.keepsPrivate(data.set)))
                : ParticipantConfig.of(parsed, signer.name(), locked, data.data(sharing.keepsPrivate(data.set)));
    }

    /** Prints events, and ends the worker with its project. */
    private record Ending(Console console, AtomicBoolean joined, CompletableFuture<String> over)
            implements ProjectWork.Listener {
        private static final Set<String> SHOWN_AS_THEY_ARE =
                Set.of("DATA_MISSING", "CANNOT_BE_DRAWN", "FLOOR_OVERSTATED", "DATA_WOULD_BE_SHARED");

        void throwIfFailed() {
            if (over.isCompletedExceptionally()) {
                why();
            }
        }

        /** Waits for the end: empty if nothing is wrong. */
        String why() {
            try {
                return over.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof UserError error ? error : e;
            }
        }

        @Override
        public void joined(ProcessId project, String name) {
            joined.set(true);
            console.joined(project, name);
        }

        @Override
        public void ended(ProcessId project, RoundSummary round) {
            console.ended(project, round);
        }

        /** A paused project may go on. */
        @Override
        public void stopped(ProcessId project, String why) {
            console.stopped(project, why);
            if (why.isEmpty()) {
                over.complete("");
            }
        }

        @Override
        public void resumed(ProcessId project) {
            console.resumed(project);
        }

        @Override
        public void withdrawn(ProcessId project, List<Integer> rounds) {
            console.withdrawn(project, rounds);
        }

        @Override
        public void waiting(ProcessId project, String why) {
            console.waiting(project, why);
        }

        @Override
        public void discloses(ProcessId project, String identity, String what) {
            console.discloses(project, identity, what);
        }

        @Override
        public void awarded(ProcessId project, BountyRound round, HolderPay pay) {
            console.awarded(project, round, pay);
        }

        @Override
        public void moved(ProcessId holder, MemberKey member, ProjectWork.Flow flow, Amount amount) {
            console.moved(holder, member, flow, amount);
        }

        @Override
        public void failed(ProcessId project, Throwable cause) {
            String why = String.valueOf(cause.getMessage());
            if (cause instanceof UserError error && SHOWN_AS_THEY_ARE.contains(error.code())) {
                over.completeExceptionally(cause);
            } else {
                over.complete(why);
            }
        }
    }

    private long workBytes() {
        try {
            return WorkFolder.checkedLimit(
                    ConfigFactory.parseMap(Map.of("size", workSize)).getBytes("size"));
        } catch (ConfigException | IllegalArgumentException e) {
            throw new UserError("SIZE_INVALID", "--work-size is '" + workSize + "'", "write a size such as 50GiB", e);
        }
    }
}
