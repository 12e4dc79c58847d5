package computer.autonet.service.receipt;

import computer.autonet.base.Hash;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketGenerator;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.PackedFunctions;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** The model of a receipt on this machine's CPU (RECEIPT-04). */
public final class ReceiptFunction implements AutoCloseable {
    /**
     * How to recompute.
     *
     * @param folder the model's files; without it, they come from the Hub by the receipt's name and revision
     */
    public record Recomputing(Optional<Path> folder, int threads, Consumer<String> progress) {}

    private final Map<Hash, ModelManifest> subjects;
    private final JobModel local;
    private final boolean hasItsName;
    private final MarketModel loaded;

    /** Throws MODEL_MISSING if it is not known where the files are, and MODEL_MISMATCH if they are another model's. */
    ReceiptFunction(ReceiptModel model, Recomputing how) {
        ModelManifest manifest = model.function().manifest();
        Quantization quantization = Quantization.of(manifest);
        ModelLoader cpu = ModelLoader.cpu(how.threads);
        String source = how.folder.map(Path::toString).orElseGet(() -> hubName(model));
        LocalFunction found;
        if (model.function().trained().isPresent()) {
            local = JobModel.forSale(SharedModel.read(how.folder.orElseThrow()), quantization, cpu);
            found = local.function().orElseThrow();
        } else {
            found = BaseFunctions.of(source, quantization, use(manifest), how.progress);
            local = JobModel.of(found, false, 0, cpu);
        }
        var sold =
                (MarketFunction.Model) PackedFunctions.sold(found, how.threads).function();
        if (!new ReceiptModel(sold, Optional.empty(), Optional.empty())
                .subjects()
                .containsKey(model.function().id().hash())) {
            throw new UserError(
                    "MODEL_MISMATCH",
                    source + " has the hash " + sold.id().hash().brief() + ", and the receipt is for "
                            + model.function().id().hash().brief(),
                    "give --base the folder of that model, and otherwise do not rely on the receipt");
        }
        subjects = model.subjects();
        hasItsName = how.folder.isEmpty() && found.name().isPresent();
        loaded = local.local().get();
    }

    private static String hubName(ReceiptModel model) {
        return model.name()
                .map(ModelName::toString)
                .filter(name ->
                        ModelHub.isName(name) && model.function().trained().isEmpty())
                .orElseThrow(() -> new UserError(
                        "MODEL_MISSING",
                        "the receipt names no model on the Hub",
                        "give --base the model's folder or name"));
    }

    /** What selects this function among those of an encoder. */
    private static EncoderUse use(ModelManifest manifest) {
        Optional<PretrainedHead> head = PretrainedHead.of(manifest);
        if (head.isEmpty() || head.get() == PretrainedHead.POOLING) {
            return new EncoderUse(true, Optional.of(head.isEmpty()), Optional.of(""));
        }
        boolean features =
                head.get() == PretrainedHead.IMAGE && manifest.schema().learnsEmbeddings();
        return new EncoderUse(features, Optional.empty(), Optional.empty());
    }

    /** Whether the files are those that the Hub has under the receipt's name. */
    boolean hasItsName() {
        return hasItsName;
    }

    Map<String, byte[]> files() {
        return local.preprocessing().get();
    }

    /** Whether the model gives this leaf's result. Its subject is one of the model's. */
    boolean confirms(RowLeaf leaf) {
        boolean extended = GenerationJson.isExtended(Objects.requireNonNull(subjects.get(leaf.subject())));
        try {
            return leaf.recompute(
                            extended ? MarketGenerator.extended(loaded) : loaded,
                            Integer.MAX_VALUE,
                            Thread.currentThread()::isInterrupted)
                    .bytes()
                    .equals(leaf.answer());
        } catch (MarketModel.InvalidRequestException e) {
            if (!AnswerExaminer.REQUEST_FAULTS.contains(e.code())) {
                throw e;
            }
            return false;
        }
    }

    @Override
    public void close() {
        loaded.close();
    }
}
