package computer.autonet.ml.inference;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.hub.HubName;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.FrozenBlobs;
import computer.autonet.ml.model.bert.BaseEncoder;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.SentenceSettings;
import computer.autonet.ml.model.vision.BaseBackbone;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Describes pretrained models as functions. The same files give the same description on every machine (FUNC-01). */
public final class BaseFunctions {
    /** A frozen encoder, and the number of features that it gives for a row. */
    public record Encoder(LocalFunction local, int width) {}

    private BaseFunctions() {}

    /** The encoder under a model's head, with nothing from its data or labels; empty unless training leaves it unchanged (FUNC-06). */
    public static Optional<Encoder> frozenEncoder(SavedModel model) {
        ModelManifest manifest = model.manifest();
        ModelFamily family = ModelFamily.named(manifest.family());
        if (family instanceof VisionFamily) {
            ModelFamily.Design backbone = BaseBackbone.of(model);
            return Optional.of(
                    new Encoder(local(backbone.manifest(), backbone.frozen(), Map.of()), BaseBackbone.width(manifest)));
        }
        return family instanceof BertFamily && family.cachesEmbeddings(manifest)
                ? Optional.of(new Encoder(
                        local(BaseEncoder.of(manifest), model.frozen(), Map.of()), BaseEncoder.width(manifest)))
                : Optional.empty();
    }

    /** A language model, a text encoder or an image model, by its Hugging Face name or folder. It is downloaded if necessary. */
    public static LocalFunction of(String nameOrFolder, Consumer<String> progress) {
        return of(nameOrFolder, Quantization.NONE, progress);
    }

    /** Each quantization gives another function on the same blobs. */
    public static LocalFunction of(String nameOrFolder, Quantization quantization, Consumer<String> progress) {
        return of(nameOrFolder, quantization, EncoderUse.OWN_JOB, progress);
    }

    /** An encoder has one function for its head, and one for each kind of vector. They share the encoder's blobs. */
    public static LocalFunction of(
            String nameOrFolder, Quantization quantization, EncoderUse use, Consumer<String> progress) {
        if (TrainedFunctions.source(nameOrFolder).isPresent()) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    nameOrFolder + " holds a trained model, not a pretrained base",
                    "name a Hugging Face model, or its folder");
        }
        var hub = new ModelHub(System.getenv(), progress);
        return named(read(nameOrFolder, quantization, use, hub, progress), nameOrFolder, hub);
    }

    private static LocalFunction named(LocalFunction read, String nameOrFolder, ModelHub hub) {
        Optional<HubName> parsed = HubName.parse(nameOrFolder).filter(any -> !PathNames.isFolder(nameOrFolder));
        try {
            Optional<String> commit =
                    parsed.isEmpty() ? Optional.empty() : hub.cachedCommit(nameOrFolder, folder -> true);
            return parsed.map(name -> read.named(
                            name.repository(), commit.or(name::revision).orElse("")))
                    .orElse(read);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LocalFunction read(
            String nameOrFolder, Quantization quantization, EncoderUse use, ModelHub hub, Consumer<String> progress) {
        if (PretrainedHeads.isImageModel(nameOrFolder, hub)) {
            quantization.requireSupport(false);
            return local(PretrainedHeads.ofImages(nameOrFolder, use.embed(), hub, progress));
        }
        if (!PretrainedModel.isEncoder(nameOrFolder, hub)) {
            PretrainedDecoder base = LanguageModels.fetch(nameOrFolder, quantization, hub);
            // The name has several spellings, and stays out of the description.
            SavedModel decoder =
                    LanguageModels.of(new PretrainedDecoder(base.folder(), "", base.shape()), quantization);
            return local(quantization.apply(decoder.manifest()), decoder.frozen(), decoder.preprocessing());
        }
        quantization.requireSupport(false, true);
        var pretrained = PretrainedModel.fetchForInference(nameOrFolder, hub);
        if (!use.embed() && pretrained.hasSetFitHead(nameOrFolder, hub)) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    nameOrFolder + " is a SetFit classifier, whose head is a Python pickle that is not run",
                    "add --embed for the vectors of its encoder, or give it to train as --model with your labels");
        }
        Optional<SavedModel> withHead =
                use.embed() ? Optional.empty() : PretrainedHeads.ofTexts(nameOrFolder, pretrained, hub);
        return withHead.map(quantization::apply)
                .map(BaseFunctions::local)
                .orElseGet(() -> embeddings(pretrained, quantization, use, progress));
    }

    private static LocalFunction embeddings(
            PretrainedModel pretrained, Quantization quantization, EncoderUse use, Consumer<String> progress) {
        SentenceSettings declared = SentenceSettings.read(pretrained.folder());
        boolean normalize = EmbeddingNotes.normalizes(declared, use);
        Map<String, byte[]> files = EmbeddingDefaults.of(declared).addTo(pretrained.textFiles());
        ModelFamily.Design encoder =
                BaseEncoder.read(pretrained.folder(), FrozenBlobs.of(files).references());
        EmbeddingNotes.of(declared, use).forEach(progress);
        ModelManifest manifest = quantization.apply(encoder.manifest());
        return local(normalize ? manifest : PretrainedHead.POOLING.apply(manifest), encoder.frozen(), files);
    }

    static LocalFunction local(SavedModel model) {
        return local(model.manifest(), model.frozen(), model.preprocessing());
    }

    private static LocalFunction local(ModelManifest manifest, Map<String, byte[]> frozen, Map<String, byte[]> files) {
        BlobSource weights = BlobSource.of(manifest.frozen(), frozen);
        BlobSource others = BlobSource.of(manifest.preprocessing(), files);
        return new LocalFunction(
                new MarketFunction.Model(manifest),
                BlobSource.from(
                        BlobOrigin.LOCAL,
                        blob -> (manifest.frozen().containsValue(blob) ? weights : others).read(blob)));
    }
}
