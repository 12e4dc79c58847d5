package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.llm.ChatJudge;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Readers;
import computer.autonet.client.TrialProofs;
import computer.autonet.client.Witness;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.work.training.RoundAuditor;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.SignerOptions;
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
            "With --compute it recomputes challenged work. Otherwise it asks a language model:",
            "No stake is locked unless the endpoint gives a usable answer to a trial question.",
            "The endpoint must implement OpenAI's chat completions API with log-probabilities.",
            "Warns unless each endpoint has passed judge exam on this machine.",
            "A model that cannot see abstains from trials with images.",
            "Registers an encryption key for private evidence if you have never had one."
        },
        footer = {
            "Example: autonet judge serve --court HEX --as judge --endpoint http://127.0.0.1:8080/v1 \\",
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

    @Option(names = "--model", paramLabel = "NAME", description = "Model name at the endpoint.")
    String model = "";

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
        ChatJudge judge = asking.judge(endpoints, model, tokensPerDay, this::warn);
        try (var outside = RemoteNode.connect(gateway, Witness.NONE)) {
            enlist(outside.client(), key, id, judge);
            var duty = new MachineJudge(
                    outside.client(), key, id, judge, JudgeModelCommand.loader(), new WorkFolder(workDir), this::print);
            return serve(id, "with " + model, duty::turn);
        }
    }

    private void checkFlags() {
        if (compute ? !endpoints.isEmpty() || !model.isEmpty() : endpoints.isEmpty() || model.isEmpty()) {
            throw new ParameterException(
                    output.command.commandLine(), "give either --endpoint and --model, or --compute");
        }
        new GivenFlags(output.command).onlyWith("--compute", "--threads");
        if (bonds < 1) {
            throw new ParameterException(output.command.commandLine(), "--bonds must be at least 1");
        }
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
                lockStake(client, key, id, founded);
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

    /** An enlisted judge starts even if its endpoint fails, because it may have votes to reveal. */
    private void resume(String enlistedModel, ProcessId id, ChatJudge judge) {
        if (!enlistedModel.equals(model)) {
            throw new UserError(
                    "OTHER_MODEL",
                    "this key is enlisted with the model '" + enlistedModel + "', so votes of '" + model
                            + "' would be refused",
                    "give the enlisted name as --model, or first run: autonet court resign " + id + " --as "
                            + signer.name());
        }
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

    private void enlist(NetworkClient client, SigningKey key, ProcessId id, ChatJudge judge) {
        CourtState.Founded founded = founded(client, id);
        if (founded.terms().models() == 0) {
            throw new UserError(
                    "COURT_UNFIT",
                    "human jurors judge at " + founded.name(),
                    "choose a court with language-model judges");
        }
        endpoints.stream()
                .flatMap(endpoint ->
                        asking.record(endpoint, model).warning(founded.terms().images()).stream())
                .forEach(this::warn);
        var juror = founded.jurors().get(key.identity());
        if (juror != null) {
            resume(juror.model(), id, judge);
            return;
        }
        output.progress("asking " + model + " a trial question before locking a stake");
        judge.check();
        if (founded.terms().images()) {
            output.progress("the court admits images, so " + model + " must show that it sees them");
            judge.checkVision();
        }
        lockStake(client, key, id, founded);
    }

    private void lockStake(NetworkClient client, SigningKey key, ProcessId id, CourtState.Founded founded) {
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
                                new CourtCommand.Enlist(model)))
                .toCompletableFuture()
                .join();
        output.progress("locked " + stake.brief() + " ATN to enlist");
    }
}
