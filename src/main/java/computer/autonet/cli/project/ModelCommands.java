package computer.autonet.cli.project;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.governance.ModelReviewReport;
import computer.autonet.cli.storage.FileTransfer;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.codec.Ids;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.OutputFile;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ListModelsRequest;
import computer.autonet.v1.Model;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet model}: lists and downloads published models, checks ONNX files, and exports language models. */
@Command(
        name = "model",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "List and fetch published models, and check or export your own.")
public final class ModelCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public ModelCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: list, get, check, export or publish");
    }

    @Command(
            name = "list",
            mixinStandardHelpOptions = true,
            description = "List the models that a project has published.",
            footer = "Example: autonet model list HEX")
    int list(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--court", paramLabel = "ID", description = "Show the reviews of this court only.")
                    @Nullable
                    String court,
            @Parameters(paramLabel = "PROJECT", description = "The project.") String project) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            List<Model> models = session.await(session.gateway()
                            .listModels(ListModelsRequest.newBuilder()
                                    .setProject(Ids.toProto(id))
                                    .build()))
                    .getModelsList();
            warnIfReported(session, id, output);
            Optional<Integer> result = models.stream()
                    .filter(model -> model.getRank() == 1)
                    .map(Model::getRound)
                    .findFirst();
            boolean allFinal = models.stream().allMatch(ModelCommands::isFinal);
            List<Report> rows = models.stream()
                    .map(model -> withMetric(report(model, !allFinal), model, output.json()))
                    .toList();
            Report report = new Report()
                    .with("project", id)
                    .with("result round", result)
                    .with("models", rows);
            output.print(
                    court == null
                            ? ModelReviewReport.add(report, session, id, round -> true)
                            : ModelReviewReport.addFrom(report, session, id, session.process(Kind.COURT, court)));
        }
        return 0;
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description = "Show the parameters, cost and memory of an ONNX model, or why it cannot be trained.",
            footer = "Example: autonet model check resnet18.onnx --train 'fc.*'")
    int check(@Mixin OutputOptions output, @Mixin GraphCheckOptions options) {
        output.print(options.check(output.json()));
        return 0;
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = "Write a tuned language model as a Hugging Face folder, for transformers and Ollama.",
            footer = "Example: autonet model export tuned --merged")
    int export(@Mixin OutputOptions output, @Mixin ModelExportOptions options) {
        output.print(options.export(output::progress));
        return 0;
    }

    private static boolean isFinal(Model model) {
        return !model.hasWithdrawnBy() && !model.getPending();
    }

    public static void warnUnlessFinal(Model model, OutputOptions output) {
        if (!isFinal(model)) {
            output.progress("warning: the model of round " + model.getRound()
                    + (model.hasWithdrawnBy()
                            ? " was withdrawn after a challenge or check; leave out --round for the project's result"
                            : " is pending, and can still be withdrawn"));
        }
    }

    public static Report report(Model model) {
        return report(model, !isFinal(model));
    }

    private static Report report(Model model, boolean withStatus) {
        Report report = new Report()
                .with("round", model.getRound())
                .with("model", new BlobId(Ids.hash(model.getId())))
                .with("shape", RemoteModel.definition(model));
        if (withStatus) {
            Optional<ProcessId> trial =
                    model.hasWithdrawnBy() ? Optional.of(Ids.fromProto(model.getWithdrawnBy())) : Optional.empty();
            report.with("status", trial.isPresent() ? "withdrawn" : model.getPending() ? "pending" : "final")
                    .with("withdrawn by", trial);
        }
        return report;
    }

    private static Report withMetric(Report row, Model model, boolean json) {
        if (!model.hasReport()) {
            return row;
        }
        Metric metric = RemoteModel.definition(model).schema().metric();
        double value = (double) model.getReport().getValueMicros() / Law.WHOLE;
        return row.with(metric.label(), json ? (Object) value : metric.format(value));
    }

    @Command(
            name = "get",
            mixinStandardHelpOptions = true,
            description = {
                "Fetch a published model's parameters; its hash is checked.",
                "A *.safetensors file gets named tensors; others get the canonical form of docs/spec/learning.md."
            },
            footer = {
                "Example: autonet model get HEX --round 3 --out model.bin",
                "         autonet model get HEX --out model.safetensors",
                "         autonet model get HEX --base model.bin --out latest.bin",
                "         autonet model get HEX --layer output --out output.bin"
            })
    int get(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "PROJECT", description = "The project.") String project,
            @Option(
                            names = "--round",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "0, the default, is the project's result.")
                    int round,
            @Option(
                            names = "--layer",
                            paramLabel = "NAME",
                            description =
                                    "Fetch only this layer, in the same format: hidden, output, or for a cnn also "
                                            + "filters-1 and filters-2; for a model from train, a tensor name or prefix. A part cannot be verified, so a profile "
                                            + "that verifies its gateway fetches the whole file.")
                    @Nullable
                    String layer,
            @Option(
                            names = "--base",
                            paramLabel = "FILE",
                            description =
                                    "An earlier model of the project: only parts of 256 KiB that differ are fetched.")
                    @Nullable
                    Path base,
            @Mixin KeystoreOptions keystore,
            @Option(
                            names = "--as",
                            paramLabel = "NAME",
                            description = "The owner or a member, if the project is confidential.")
                    @Nullable
                    String reader,
            @Option(names = "--out", required = true, paramLabel = "FILE", description = "Output file.") Path out) {
        if (layer != null && base != null) {
            throw new ParameterException(spec.commandLine(), "give --layer or --base");
        }
        if (base != null) {
            Parse.readable(base);
        }
        Model model = model(gateway, project, round, output);
        if (model.getConfidential() && (layer != null || base != null)) {
            throw CliException.users(
                    "MODEL_CONFIDENTIAL",
                    "the model is encrypted as a whole, so " + (layer != null ? "--layer" : "--base")
                            + " cannot fetch a part",
                    "fetch all of it with --as");
        }
        BlobCipher cipher = model.getConfidential() ? unlock(gateway, model, keystore, reader) : BlobCipher.PLAIN;
        warnUnlessFinal(model, output);
        boolean named = out.toString().toLowerCase(Locale.ROOT).endsWith(".safetensors");
        if (layer != null && model.getRecipe().hasManifest() && !named) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "a layer of this model is written as named tensors",
                    "give --out layer.safetensors");
        }
        try {
            Report got = OutputFile.write(
                    out,
                    file -> FileTransfer.run(gateway, equipment.connector(), output, (session, transfer) -> {
                        var remote = new RemoteModel(session, model, cipher);
                        var id = new BlobId(Ids.hash(model.getId()));
                        long size;
                        if (layer != null && model.getRecipe().hasManifest()) {
                            size = transfer.tensors(id, remote.tensors(), layer, file);
                        } else {
                            size = layer == null ? transfer.get(id, file, base) : transfer.layer(model, layer, file);
                            if (cipher.encrypts()) {
                                size = Files.size(Files.write(file, cipher.decryptOrThrow(Files.readAllBytes(file))));
                            }
                            if (named) {
                                size = Files.size(
                                        Files.write(file, remote.safetensors(file, Optional.ofNullable(layer))));
                            }
                        }
                        ProcessId source = Ids.fromProto(model.getProject());
                        return ModelReviewReport.add(report(model), session, source, each -> each == model.getRound())
                                .with("bytes", size)
                                .with("fetched bytes", transfer.movedBytes())
                                .with("file", out);
                    }));
            output.print(got, out);
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
        return 0;
    }

    private BlobCipher unlock(GatewayOptions gateway, Model model, KeystoreOptions keystore, @Nullable String reader) {
        try (Session session = gateway.open(equipment.connector())) {
            return session.await(ProjectCiphers.unlock(
                            session.client(),
                            RoundPolicies.access(session.project(Ids.fromProto(model.getProject()))),
                            () -> keystore.identity(reader).map(name -> keystore.signer(equipment.keyFiles(), name)),
                            ForkJoinPool.commonPool()))
                    .models();
        }
    }

    private Model model(GatewayOptions gateway, String project, int round, OutputOptions output) {
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            Model model = RemoteModel.published(session, id, round);
            warnIfReported(session, id, output);
            return model;
        }
    }

    private static void warnIfReported(Session session, ProcessId project, OutputOptions output) {
        ReportNotice.warnings(session, project).forEach(text -> output.progress("warning: " + text));
    }
}
