package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.adapter.llm.LocalJudge;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.client.court.TrialProofs;
import computer.autonet.client.encryption.Readers;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.SingleModelCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.service.exam.ExamRecord;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code ./autonet judge serve}: a juror that votes as a language model says, or by computation. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = {
            "Serve as a judge at a court until Ctrl-C. Stakes and enlists if necessary.",
            "With --compute it recomputes challenged work. Otherwise a language model reasons and rules.",
            "Without --endpoint the model runs on this machine, and anybody can replay its votes.",
            "An endpoint must implement OpenAI's chat completions API.",
            "No stake is locked unless the model gives a usable answer to a trial question.",
            "Warns unless the model has passed judge exam on this machine.",
            "A model that cannot see abstains from trials with images.",
            "Registers an encryption key for private evidence if you have never had one."
        },
        footer = {
            "Example: autonet judge serve --court HEX --as judge --model HuggingFaceTB/SmolLM3-3B",
            "         autonet judge serve --court HEX --as judge --endpoint http://127.0.0.1:8080/v1 \\",
            "             --model qwen2.5-1.5b --gateway 127.0.0.1:9090",
            "         autonet judge serve --court HEX --as juror --compute"
        })
public final class JudgeCommand implements Callable<Integer> {
    private static final long LOOK_MILLIS = 1_000;

    /** Bonds that it has from the beginning, so that one loss does not end its work. */
    private static final int BONDS = 5;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayAddress gateway = new GatewayAddress();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Mixin
    ThreadsOption cores = new ThreadsOption();

    @Option(names = "--court", required = true, paramLabel = "ID", description = "The court to serve at.")
    String court = "";

    @Option(names = "--compute", description = "Judge challenges by recomputing them, and abstain from other trials.")
    boolean compute;

    @Option(
            names = "--bonds",
            paramLabel = "N",
            description = "Bonds to stake when enlisting; each open trial takes one (default: ${DEFAULT-VALUE}).")
    int bonds = BONDS;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "Base URL before /chat/completions, such as http://127.0.0.1:8080/v1; repeat it to "
                    + "add fallbacks.")
    List<URI> endpoints = List.of();

    @Option(
            names = "--model",
            paramLabel = "NAME",
            description = "A Hugging Face name or a folder; with --endpoint, the model's name there.")
    String model = "";

    @Mixin
    JudgeQuantizeOption quantize = new JudgeQuantizeOption();

    @Mixin
    JudgeEndpointOptions asking = new JudgeEndpointOptions();

    @Option(
            names = "--tokens-per-day",
            paramLabel = "N",
            defaultValue = "2000000",
            description =
                    "Daily token budget for prompts and responses; no judging beyond it (default: ${DEFAULT-VALUE}).")
    long tokensPerDay = 2_000_000;

    @Option(
            names = "--work-dir",
            paramLabel = "DIR",
            defaultValue = ".autonet/judge",
            description = "Folder that stores judgements for crash recovery (default: ${DEFAULT-VALUE}).")
    Path workDir = Path.of(".autonet", "judge");

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkFlags();
        ProcessId id = gateway.process(CourtRules.KIND, court);
        SigningKey key = signer.open(new Pkcs12KeyFiles()).signer(signer.name());
        if (compute) {
            return serveByComputation(id, key);
        }
        if (endpoints.isEmpty()) {
            return serveLocally(id, key);
        }
        ChatJudge judge = asking.judge(endpoints, model, tokensPerDay, this::warn);
        try (var outside = RemoteNode.connect(gateway, Witness.NONE)) {
            enlist(outside.client(), key, id, judge);
            return serve(outside.client(), key, id, judge);
        }
    }

    private void checkFlags() {
        if (compute ? !endpoints.isEmpty() || !model.isEmpty() : model.isEmpty()) {
            throw new ParameterException(
                    output.command.commandLine(), "give either --model, with or without --endpoint, or --compute");
        }
        if (!endpoints.isEmpty()) {
            new GivenFlags(output.command).onlyWith("--compute", "--threads");
        }
        if ((compute || !endpoints.isEmpty()) && quantize.type != Quantization.INT8) {
            throw new ParameterException(
                    output.command.commandLine(), "--quantize has no effect with --endpoint or --compute");
        }
        if (!compute) {
            asking.check(output.command);
            new GivenFlags(output.command).onlyWith("--endpoint", "--tokens-per-day");
        }
        if (!endpoints.isEmpty() && ReplayableModel.parse(model).isPresent()) {
            throw new ParameterException(
                    output.command.commandLine(),
                    "that --model claims replayable votes, which an endpoint cannot give");
        }
        if (bonds < 1) {
            throw new ParameterException(output.command.commandLine(), "--bonds must be at least 1");
        }
    }

    /** The court is read first, so that a wrong one is refused before gigabytes are downloaded. */
    private int serveLocally(ProcessId id, SigningKey key) throws InterruptedException {
        try (var outside = RemoteNode.connect(gateway, Witness.NONE)) {
            NetworkClient client = outside.client();
            CourtState.Founded founded = courtOfJudges(client, id);
            if (founded.terms().images()) {
                throw new UserError(
                        "COURT_UNFIT",
                        founded.name() + " admits images, and a model on this machine reads only text",
                        "choose another court, or give the --endpoint of a model with vision");
            }
            try (LocalModel local = LocalModel.open(model, quantize.type, cores.count(), output::progress)) {
                Judge judge = local.judge();
                boolean enlisted = isEnlisted(founded, key, id, judge);
                ExamRecord.ofUser(local.enlistment(), model).warning(false).ifPresent(this::warn);
                if (!enlisted) {
                    output.progress("asking " + model + " a trial question before locking a stake");
                    LocalJudge.check(judge).ifPresent(this::warn);
                    client.forgetClock();
                    lockStake(client, key, id, founded, judge.model());
                }
                output.progress("enlisted as " + judge.model());
                return serve(client, key, id, judge);
            }
        }
    }

    private int serve(NetworkClient client, SigningKey key, ProcessId id, Judge judge) throws InterruptedException {
        var duty = new MachineJudge(
                client,
                key,
                id,
                judge,
                JudgeModelCommand.loader(),
                new WorkFolder(WorkingFolder.create(workDir)),
                this::print);
        return serve(id, "with " + model, duty::turn);
    }

    private int serveByComputation(ProcessId id, SigningKey key) throws InterruptedException {
        var trainer = DispatchingTrainer.withThreads(cores.count());
        try (var outside = RemoteNode.connect(gateway, Witness.NONE)) {
            NetworkClient client = outside.client();
            CourtState.Founded founded = founded(client, id);
            CourtTerms terms = founded.terms();
            if (terms.models() > 0) {
                throw new UserError(
                        "COURT_UNFIT",
                        "language models judge at " + founded.name(),
                        "choose a court created without --models");
            }
            if (!founded.jurors().containsKey(key.identity())) {
                lockStake(client, key, id, founded, model);
            }
            Duration limit = Duration.ofMillis(Math.min(terms.sealMillis(), terms.openMillis()) / 2);
            var models = new ModelPool(
                    new MarketModelLoader(trainer, cores.count()),
                    Runtime.getRuntime().maxMemory(),
                    Runnable::run);
            NetworkClient certified = client.at(Freshness.FIXED);
            List<ChallengeExaminer> examiners = List.of(
                    new RoundAuditor(certified, trainer, key).examiner(limit), models.examiner(certified, key, limit));
            return serve(id, "by computation", new ComputingJuror(client, key, id, examiners, this::print)::turn);
        }
    }

    /** Until Ctrl-C. */
    private int serve(ProcessId id, String how, Runnable turn) throws InterruptedException {
        output.progress("judging at " + id.brief() + " " + how + "; Ctrl-C ends");
        while (true) {
            try {
                turn.run();
            } catch (CompletionException e) {
                output.progress("the gateway does not answer: " + Causes.of(e).getMessage());
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    private void print(String line) {
        output.line(line, new Report().with("event", line));
    }

    private void warn(String notice) {
        output.progress("warning: " + notice);
    }

    /** Throws if the court would refuse this judge's enlistment or its votes. */
    private boolean isEnlisted(CourtState.Founded founded, SigningKey key, ProcessId id, Judge judge) {
        if (SingleModelCourt.unfitJudge(founded.terms(), judge.model()).isPresent()) {
            throw new UserError(
                    "COURT_UNFIT",
                    "the judges of " + founded.name() + " run "
                            + founded.terms().judge() + ", not " + judge.model(),
                    "give the court's model as --model, with its --quantize and without --endpoint");
        }
        var juror = founded.jurors().get(key.identity());
        if (juror != null && !juror.model().equals(judge.model())) {
            throw new UserError(
                    "OTHER_MODEL",
                    "this key is enlisted with the model '" + juror.model() + "', so votes of '" + judge.model()
                            + "' would be refused",
                    (ReplayableModel.parse(juror.model()).isPresent()
                                    ? "give the same model as --model, with its --quantize and without --endpoint"
                                    : "give the enlisted name as --model, with its --endpoint")
                            + ", or first run: autonet court resign " + id + " --as " + signer.name());
        }
        return juror != null;
    }

    /** An enlisted judge starts even if its endpoint fails, because it may have votes to reveal. */
    private void resume(ChatJudge judge) {
        // An endpoint that hangs must not delay those votes either.
        DaemonThreads.start("trial-question", () -> {
            try {
                judge.check();
            } catch (JudgeException e) {
                warn(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Also warns of phases that are too short for proofs. */
    private CourtState.Founded founded(NetworkClient client, ProcessId id) {
        CourtState.Founded founded = client.state(id, CourtState.Founded.class)
                .toCompletableFuture()
                .join()
                .orElseThrow(
                        () -> new UserError("NO_SUCH_PROCESS", "nobody founded " + id, "compare it with court list"));
        TrialProofs.lackOfTime(client, founded.terms())
                .ifPresent(risk -> output.progress("warning: " + risk.getMessage()));
        return founded;
    }

    private CourtState.Founded courtOfJudges(NetworkClient client, ProcessId id) {
        CourtState.Founded founded = founded(client, id);
        if (founded.terms().models() == 0) {
            throw new UserError(
                    "COURT_UNFIT",
                    "human jurors judge at " + founded.name(),
                    "choose a court with language-model judges");
        }
        return founded;
    }

    private void enlist(NetworkClient client, SigningKey key, ProcessId id, ChatJudge judge) {
        CourtState.Founded founded = courtOfJudges(client, id);
        endpoints.stream()
                .flatMap(endpoint ->
                        asking.record(endpoint, model).warning(founded.terms().images()).stream())
                .forEach(this::warn);
        if (isEnlisted(founded, key, id, judge)) {
            resume(judge);
            return;
        }
        output.progress("asking " + model + " a trial question before locking a stake");
        judge.check();
        if (founded.terms().images()) {
            output.progress("the court admits images, so " + model + " must show that it sees them");
            judge.checkVision();
        }
        lockStake(client, key, id, founded, model);
    }

    private void lockStake(
            NetworkClient client, SigningKey key, ProcessId id, CourtState.Founded founded, String name) {
        var network = client.network().toCompletableFuture().join();
        ProcessId account = network.owned(Kind.ACCOUNT, key.identity().address());
        Readers.missing(client, key)
                .toCompletableFuture()
                .join()
                .ifPresent(registration -> client.submit(key, account, registration)
                        .toCompletableFuture()
                        .join());
        Amount stake = founded.terms().bond().share(bonds, 1);
        client.submit(
                        key,
                        account,
                        CourtCommand.lock(
                                id,
                                CourtCommand.Enlist.PURPOSE,
                                stake,
                                network.nowMillis(),
                                new CourtCommand.Enlist(name)))
                .toCompletableFuture()
                .join();
        output.progress("locked " + stake.brief() + " ATN to enlist");
    }
}
