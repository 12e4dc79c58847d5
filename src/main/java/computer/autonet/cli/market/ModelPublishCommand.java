package computer.autonet.cli.market;

import computer.autonet.base.Hash;
import computer.autonet.client.ModelDispersal;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.PackedFunctions;
import computer.autonet.ml.inference.TrainedFunctions;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.Cores;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet model publish}: stores a model on a network. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description = {
            "Store a pretrained model, or one that you trained, on the network for anyone to read.",
            "Run it beside the node; train and infer then upload none of its weights."
        },
        footer = "Example: autonet model publish HuggingFaceTB/SmolLM2-135M-Instruct --as owner")
public final class ModelPublishCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Parameters(
            paramLabel = "NAME[@REVISION]",
            description = "A model on Hugging Face, its folder, or a folder that train wrote.")
    String name = "";

    @Option(
            names = "--embed",
            description = "Publish the function that gives an encoder's vectors, instead of its head's.")
    boolean embed;

    @Option(names = "--no-normalize", description = "Publish the function whose vectors keep their lengths.")
    boolean keepLengths;

    @Option(
            names = "--quantize",
            paramLabel = "TYPE",
            description =
                    "Publish the function that infer --quantize buys. With int4, only the quantized weights are stored.")
    Quantization quantization = Quantization.NONE;

    @Option(
            names = "--publish-model",
            description = "Allow a model that you trained, with its column names, categories, labels and statistics.")
    boolean publishModel;

    public ModelPublishCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            // Fails before a long download if the gateway does not answer.
            var unused = session.await(session.client().network());
            LocalFunction base = PackedFunctions.sold(
                    TrainedFunctions.source(name).map(this::trained).orElseGet(this::pretrained),
                    Cores.DEFAULT_THREADS);
            List<BlobRef> blobs = base.function().blobs().stream().distinct().toList();
            long size = blobs.stream().mapToLong(BlobRef::size).sum();
            try (var meter = ProgressMeter.start("stored", size, ProgressMeter.BYTES)) {
                for (BlobRef blob : blobs) {
                    store(session, key, session.awaitTransfer(base.blobs().read(blob)));
                    meter.advance(blob.size());
                }
            }
            // Last, so that a stored description means a complete base.
            store(session, key, base.function().toBytes());
            output.print(new Report()
                    .with("model", name)
                    .with("function", base.function().id().hash().toHex())
                    .with("blobs", blobs.size())
                    .with("bytes", size));
        }
        return 0;
    }

    private LocalFunction pretrained() {
        var use = new EncoderUse(embed, keepLengths ? Optional.of(false) : Optional.empty(), Optional.empty());
        return BaseFunctions.of(name, quantization, use, output::progress);
    }

    /** FUNC-09: its owner may not know what it holds of the training data. */
    private LocalFunction trained(Path source) {
        if (embed || keepLengths) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "a trained model has one function, which also gives its vectors",
                    "leave out --embed and --no-normalize");
        }
        if (!publishModel) {
            throw CliException.users(
                    "CONSENT_MISSING",
                    name + " is a trained model, and anyone could download " + TrainedFunctions.CONTENTS,
                    "add --publish-model to allow that");
        }
        return TrainedFunctions.of(quantization.apply(ModelFolder.read(source)));
    }

    private void store(Session session, SigningKey key, byte[] content) {
        ModelDispersal dispersal = session.client().dispersal();
        Hash account = key.identity().address();
        session.awaitTransfer(dispersal.keep(key, account, content));
        session.awaitTransfer(
                dispersal.spread(key, account, content, warning -> output.progress("warning: " + warning)));
    }
}
