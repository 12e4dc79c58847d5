package computer.autonet.cli.infer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.api.report.JobReports;
import computer.autonet.base.Bytes;
import computer.autonet.cli.market.BatchFlags;
import computer.autonet.cli.market.CacheFlags;
import computer.autonet.cli.market.MarketRequests;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobModels;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.values.PromptPurchase;
import computer.autonet.support.Cores;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.Topic;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The flags with which {@code infer} buys its answers. */
@Topic("Market")
final class PurchaseFlags {
    /** The command's other flags. {@code input} is empty without {@code --input}. */
    record Invocation(
            GatewayOptions gateway,
            OutputOptions output,
            int round,
            String input,
            PredictionOptions options,
            FileRequest.BuiltIn builtIn) {}

    private final CliContext context;
    private final Optional<InferCommand.Caller> caller;

    @Option(
            names = "--model",
            paramLabel = "NAME",
            description =
                    "Buy this model's results from every willing machine: a Hugging Face name or folder, a folder that train wrote, a published model's id, or a project.")
    @Nullable
    String model;

    @Option(
            names = "--publish-model",
            description = "Upload a model from a folder, so that the providers and anyone else can download it.")
    boolean publishModel;

    @Option(
            names = "--allow-same-answer",
            description = "With --choices: buy all rows, even if a sample of 100 has only one answer.")
    boolean allowSameAnswer;

    @Option(
            names = "--receipts",
            negatable = true,
            description =
                    "Receipts are saved beside --out by default. --receipts also buys kept answers again that have none.")
    @Nullable
    Boolean receipts;

    @Option(
            names = "--receipt",
            paramLabel = "FILE",
            description = "With --model and --prompt: write the answer's receipt here.")
    @Nullable
    Path receipt;

    @Mixin
    BatchFlags buyer = new BatchFlags();

    @Option(names = "--estimate", description = "Only compare the time and cost with a run on this machine.")
    boolean estimate;

    @Option(
            names = "--machines",
            paramLabel = "N",
            description = "With --estimate: the providers to assume. Default: those that the network knows.")
    @Nullable
    Integer machines;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "Threads for the checks. Default: all cores, at most 8.")
    int threads = Cores.DEFAULT_THREADS;

    @Option(
            names = "--prompt",
            paramLabel = "TEXT",
            description = "Instead of --input: a chat message for a language model.")
    @Nullable
    String prompt;

    @Option(
            names = "--request",
            paramLabel = "FILE",
            description = "Instead of --input: a JSON request (docs/inference/market.md), such as for text embeddings.")
    @Nullable
    Path requestFile;

    @Mixin
    TextFlags text = new TextFlags();

    @Mixin
    EncoderFlags encoder = new EncoderFlags();

    @Mixin
    CacheFlags cache = new CacheFlags();

    PurchaseFlags(CliContext context, Optional<InferCommand.Caller> caller) {
        this.context = context;
        this.caller = caller;
    }

    /** Refuses the flags that would have no effect, and returns whether the others ask for a purchase. */
    boolean buys(GivenFlags flags) {
        requireEffective(flags);
        return buyer.namesMarket() || model != null;
    }

    void run(Invocation call) {
        var flags = new GivenFlags(call.output().command);
        if (!buyer.namesBuyer()
                || flags.has("--project")
                || Stream.of("--input", "--prompt", "--request")
                                .filter(flags::has)
                                .count()
                        != 1
                || (flags.has("--input") && call.input().isEmpty())) {
            throw new ParameterException(
                    call.output().command.commandLine(),
                    (model == null
                                    ? "--market needs --as and one of --input, --prompt and --request"
                                    : "--model needs --as and one of --input and --prompt")
                            + ", and replaces --project");
        }
        if (threads < 1 || (machines != null && machines < 1)) {
            throw CliException.users("FLAG_INVALID", "--threads or --machines is below 1", "give 1 or more");
        }
        Optional<JsonNode> request = flags.has("--input") || model != null ? Optional.empty() : Optional.of(request());
        Optional<PromptPurchase> question = Optional.ofNullable(model == null ? null : prompt)
                .map(given -> new PromptPurchase(given, text.prompts(), Optional.ofNullable(receipt)));
        BatchOrder order = buyer.order(
                context,
                call.gateway(),
                BatchOrder.Consent.of(Optional.ofNullable(model), publishModel, allowSameAnswer));
        try (Session session = call.gateway().open(context.connector())) {
            var purchase = new BatchPurchase(
                    session,
                    order,
                    cache.settings(),
                    question.map(PromptPurchase::receipts)
                            .orElseGet(() -> FileReceipts.Mode.of(Optional.ofNullable(receipts))),
                    caller.isPresent() ? caller.get()::progress : call.output()::progress);
            JobModel found = new JobModels(purchase, threads, context.trainer())
                    .find(
                            Optional.ofNullable(model),
                            call.round(),
                            text.quantization(),
                            use(call, flags.has("--input")));
            if (question.isPresent()) {
                question.get().buy(found, purchase, (result, row) -> print(result, row, call.output()));
                return;
            }
            request.ifPresentOrElse(
                    new SinglePurchase(purchase, found, call.output(), prompt != null)::run,
                    () -> runFile(call, purchase, found));
        }
    }

    /** People get only the reply on stdout. JSON has the keys of {@code predict --prompt}. */
    private boolean print(JobResult result, JsonNode row, OutputOptions output) {
        String reply = row.path("text").asText();
        Report report = JobReports.ofPrompt(result)
                .with("finish", row.path("finish").asText())
                .with("prompt tokens", row.path("prompt_tokens").asInt())
                .with("generated tokens", row.path("completion_tokens").asInt())
                .with("receipt", Optional.ofNullable(receipt));
        if (output.json()) {
            output.print(report.with("text", reply));
        } else {
            report.text().lines().forEach(output::progress);
            output.lines(List.of(reply.split("\n", -1)), report);
        }
        return !output.unread();
    }

    /** Only a model that is named here can take its function from the file. */
    private EncoderUse use(Invocation call, boolean readsFile) {
        Optional<Path> file = model == null || !readsFile
                ? Optional.empty()
                : caller.map(own -> own.path(call.input())).or(() -> PathNames.existing(call.input()));
        return file.map(path ->
                        encoder.settings().use(text.embeds(), call.options().file(path)))
                .orElseGet(() -> encoder.settings().use(text.embeds()));
    }

    private void requireEffective(GivenFlags flags) {
        String source = model == null ? "--market" : "--model";
        flags.onlyWith(
                        source,
                        "--as",
                        "--budget",
                        "--max-price",
                        "--provider",
                        "--check",
                        "--for",
                        "--mandate",
                        "--quantize",
                        "--threads")
                .onlyWith(flags.has("--market") ? "--market" : "--model", "--prompt")
                .onlyWith("--market", "--request")
                .onlyWith("--model", "--court", "--publish-model", "--receipt")
                .onlyWith("--prompt", "--receipt")
                .onlyWith("--choices", "--allow-same-answer", "--describe")
                .onlyWith("--estimate", "--machines")
                .onlyWith("--input", "--out", "--text", "--decimal")
                .onlyWith(prompt == null ? "--input" : "--prompt", "--model")
                .onlyWith(flags.has(source) && flags.has("--input") ? source : "--prompt", "--max-tokens");
        for (String needed : List.of(source, "--input")) {
            flags.onlyWith(
                            needed,
                            "--estimate",
                            "--keep-going",
                            "--receipts",
                            "--embed",
                            "--template",
                            "--template-file",
                            "--choices",
                            "--schema")
                    .onlyWith(needed, EncoderFlags.NAMES.toArray(String[]::new));
        }
        // A prompt for a named model is a job too.
        for (String needed : List.of(source, model != null && prompt != null ? "--prompt" : "--input")) {
            flags.onlyWith(
                            needed,
                            "--piece-time",
                            "--journal",
                            "--chat",
                            "--no-chat",
                            "--system",
                            "--temperature",
                            "--top-p",
                            "--seed",
                            "--stop")
                    .onlyWith(needed, CacheFlags.NAMES.toArray(String[]::new));
        }
    }

    private void runFile(Invocation call, BatchPurchase purchase, JobModel found) {
        OutputOptions output = call.output();
        // For a built-in network, the input may be a data set's name and indices, which is no path on Windows.
        Path input = found.definition() instanceof ModelSpec
                ? Path.of("--input")
                : caller.map(own -> own.path(call.input())).orElseGet(() -> Path.of(call.input()));
        FileRequest request = text.request(
                        call.options(), input, output.json(), buyer.keepsGoing(), Optional.of(call.builtIn()))
                .withEncoder(encoder.settings());
        var inference = new FileInference(found, request, purchase.progress());
        if (estimate) {
            OptionalInt assumed = machines == null ? OptionalInt.empty() : OptionalInt.of(machines);
            output.print(JobReports.of(inference.estimate(purchase, assumed), output.json()));
            return;
        }
        inference.buy(purchase, result -> {
            output.print(JobReports.of(result), request.output().out());
            return !output.unread();
        });
    }

    private JsonNode request() {
        if (requestFile == null) {
            return MarketRequests.chat(Objects.requireNonNull(prompt), text.maxTokens());
        }
        try {
            JsonNode request = MarketJson.read(
                    Bytes.of(TextFile.readJson(requestFile, 4L * MarketRules.MAX_PAYLOAD_BYTES, "a request")
                            .getBytes(UTF_8)));
            if (!request.isObject()) {
                throw CliException.users(
                        "INPUT_INVALID",
                        requestFile + " is not one JSON object with unique keys",
                        "see the request format in docs/inference/market.md");
            }
            return request;
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", requestFile, e);
        }
    }
}
