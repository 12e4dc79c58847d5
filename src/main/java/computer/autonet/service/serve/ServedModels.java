package computer.autonet.service.serve;

import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.ml.inference.BaseFunctions;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.EmbeddingNotes;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.MarketGenerator;
import computer.autonet.ml.inference.ModelFailover;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.PretrainedHeads;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.SentenceEncoder;
import computer.autonet.ml.model.bert.SentenceSettings;
import computer.autonet.ml.model.bert.TextHeadModel;
import computer.autonet.ml.prediction.ModelStatistics;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelPredictor;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.support.Interruptibly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Finds the models that a server runs in this process, and gives each its endpoints. One that cannot have the quantization is refused. */
public record ServedModels(
        ModelLoader loader, Quantization quantization, ServedTexts texts, Consumer<String> progress) {
    /** The rows in a piece of a batch, which a live request may have to wait for. */
    private static final int BATCH_PROMPTS = 4;

    private static final int BATCH_TEXTS = 32;
    private static final int DEVICE_FACTOR = 8;

    /** The settings for one of a server's sources. If any of them is a language model, only those are quantized. */
    public ServedModels among(List<String> sources, String source) {
        if (quantization == Quantization.NONE
                || sources.size() == 1
                || generatesText(source)
                || sources.stream().noneMatch(this::generatesText)) {
            return this;
        }
        progress.accept(
                "note: " + source + " stays exact, because beside a language model --quantize applies only to that");
        return new ServedModels(loader, Quantization.NONE, texts, progress);
    }

    /** Refuses a source of {@link #local} that the engine's device cannot run, before that device is opened. */
    public static void requireSupport(EngineChoice engine, String source, Consumer<String> progress) {
        if (!engine.engine().usesDevice()) {
            return;
        }
        if (isTrained(source)) {
            ModelFolder.manifest(Path.of(source)).ifPresent(manifest -> ModelLoader.requireSupport(engine, manifest));
        } else if (PretrainedHeads.isImageModel(source, new ModelHub(System.getenv(), progress))) {
            ModelLoader.requireImageSupport(engine);
        }
    }

    private boolean generatesText(String source) {
        if (isTrained(source)) {
            return ModelFolder.manifest(Path.of(source))
                    .filter(LanguageModels::generatesText)
                    .isPresent();
        }
        var hub = new ModelHub(System.getenv(), progress);
        return !PretrainedHeads.isImageModel(source, hub) && !PretrainedModel.isEncoder(source, hub);
    }

    private static boolean isTrained(String source) {
        Path folder = Path.of(source);
        boolean hubName = source.contains("/") && !Files.exists(folder);
        return !hubName && (ModelFolder.holdsModel(folder) || !Files.exists(folder.resolve(ModelHub.CONFIG)));
    }

    /** Opens a folder that {@code train} wrote, or a Hugging Face model by folder or name. */
    public ServedModel local(String name, String source) {
        if (isTrained(source)) {
            SavedModel saved = ModelFolder.readForInference(Path.of(source));
            return open(name, saved, ModelStatistics.columnsOf(Path.of(source), saved));
        }
        var hub = new ModelHub(System.getenv(), progress);
        if (PretrainedHeads.isImageModel(source, hub)) {
            quantization.requireSupport(false);
            return images(name, PretrainedHeads.ofImages(source, false, hub, progress));
        }
        if (!PretrainedModel.isEncoder(source, hub)) {
            return open(name, LanguageModels.load(source, quantization, progress));
        }
        quantization.requireSupport(false, true);
        var pretrained = PretrainedModel.fetchForInference(source, hub);
        if (pretrained.hasSetFitHead(source, hub)) {
            progress.accept("warning: the SetFit head of " + name + " is not served, only its encoder's vectors");
        }
        return PretrainedHeads.ofTexts(source, pretrained, hub)
                .map(saved -> withHead(name, quantization.apply(saved), pretrained))
                .orElseGet(() -> embeddings(name, pretrained));
    }

    private ServedModel images(String name, SavedModel saved) {
        var model = loader.imageHead(saved);
        return ServedModel.of(
                name, PredictionModel.of(new Predictor(saved.manifest(), saved.preprocessing(), inputs -> {
                    synchronized (model) {
                        return model.predict(inputs, () -> {}).toArray(float[][]::new);
                    }
                })));
    }

    private ServedModel embeddings(String name, PretrainedModel pretrained) {
        ModelFailover<SentenceEncoder> encoder =
                loader.failover(each -> each.sentenceEncoder(pretrained.folder(), quantization));
        SentenceSettings declared = SentenceSettings.read(pretrained.folder());
        boolean normalizes = EmbeddingNotes.normalizes(declared, EncoderUse.OWN_JOB);
        EmbeddingNotes.forServer(declared).forEach(progress);
        Map<String, byte[]> files = EmbeddingDefaults.of(declared).addTo(pretrained.textFiles());
        var vectors = new LocalEmbeddingModel(encoder, files, encoder, normalizes, texts);
        return withVectors(
                new ServedModel(name, Optional.empty(), Optional.of(vectors), Optional.empty()),
                () -> describeEncoder(pretrained));
    }

    /** It reads the weights once more, for their hashes. */
    private LoadedFunction.Description describeEncoder(PretrainedModel pretrained) {
        LocalFunction local = BaseFunctions.of(
                pretrained.folder().toString(),
                quantization,
                new EncoderUse(true, Optional.empty(), Optional.empty()),
                note -> {});
        var model = (MarketFunction.Model) local.function();
        return new LoadedFunction.Description(
                model.manifest(),
                model.id().hash(),
                Interruptibly.join(local.blobs().readAll(model.manifest().preprocessing())));
    }

    private static Supplier<LoadedFunction.Description> describe(SavedModel saved) {
        var description =
                new LoadedFunction.Description(saved.manifest(), saved.id().hash(), saved.preprocessing());
        return () -> description;
    }

    private ServedModel withVectors(ServedModel model, Supplier<LoadedFunction.Description> description) {
        return model.embeddings().orElse(null) instanceof LocalEmbeddingModel vectors
                ? model.withFunction(function(description, vectors.rows(), BATCH_TEXTS), ApiRoutes.EMBEDDINGS)
                : model;
    }

    private LoadedFunction function(Supplier<LoadedFunction.Description> description, MarketModel rows, int cpuRows) {
        return new LoadedFunction(description, rows, loader.device().isPresent() ? DEVICE_FACTOR * cpuRows : cpuRows);
    }

    /** The encoder under the head embeds as well. A reranker's decoder does not. */
    private ServedModel withHead(String name, SavedModel saved, PretrainedModel pretrained) {
        ModelFailover<TextHeadModel> model = loader.failover(each -> each.textHead(saved));
        Optional<ServedTextHead> head = PretrainedHead.of(saved.manifest())
                .filter(PretrainedHead.SEQUENCE::equals)
                .map(kind ->
                        new ServedTextHead(saved.manifest(), saved.preprocessing(), texts, (inputs, beforeBatch) -> {
                            synchronized (model) {
                                return model.apply(open -> open.predict(inputs, beforeBatch));
                            }
                        }));
        if (head.isEmpty()) {
            progress.accept("warning: the token classification head of " + name
                    + " is not served, only its encoder's vectors; predict tags entities");
        }
        ServedModel served = ServedModel.of(
                name,
                Quantization.isEncoder(saved.manifest())
                        ? Optional.of(new LocalEmbeddingModel(
                                model.map(TextHeadModel::embeddings), pretrained.textFiles(), model, true, texts))
                        : Optional.empty(),
                head);
        return withVectors(
                served.reranker()
                        .map(ranker -> served.withFunction(
                                function(describe(saved), ranker.rows(), BATCH_TEXTS), ApiRoutes.RERANK))
                        .orElse(served),
                () -> describeEncoder(pretrained));
    }

    /** Downloads a project's model, so that requests never wait for a node's training thread. */
    public ServedModel published(String name, RemoteModel remote) {
        progress.accept("downloading the model of round " + remote.model().getRound());
        ModelDefinition definition = RemoteModel.definition(remote.model());
        if (definition instanceof ModelManifest manifest) {
            return open(
                    name, remote.download(quantization.apply(manifest), remote.parameters(manifest.parameterCount())));
        }
        quantization.requireSupport(false);
        var spec = (ModelSpec) definition;
        ModelPredictor predictor = DispatchingTrainer.withThreads(1);
        float[] parameters = remote.parameters(predictor.parameterCount(spec)).toArray();
        return ServedModel.of(
                name,
                PredictionModel.of(
                        spec,
                        inputs -> predictor
                                .predict(spec, parameters, inputs)
                                .toCompletableFuture()
                                .join()
                                .probabilities()));
    }

    ServedModel open(String name, SavedModel saved) {
        return open(name, saved, TrainingColumns.UNKNOWN);
    }

    private ServedModel open(String name, SavedModel saved, TrainingColumns training) {
        if (LanguageModels.generatesText(saved.manifest())) {
            SavedModel rounded = quantization.apply(saved);
            TextGenerator generator = loader.generator(rounded);
            return ServedModel.of(name, new LocalCompletionModel(generator))
                    .withFunction(
                            function(describe(rounded), MarketGenerator.of(generator), BATCH_PROMPTS),
                            ApiRoutes.CHAT,
                            ApiRoutes.COMPLETIONS,
                            ApiRoutes.RESPONSES);
        }
        ModelFailover<TrainableModel> model = loader.failover(each -> each.predictor(quantization.apply(saved)));
        float[] parameters = saved.parameters().toArray();
        PredictionModel predictions =
                PredictionModel.of(new Predictor(saved.manifest(), saved.preprocessing(), training, inputs -> {
                    synchronized (model) {
                        return model.apply(open -> open.predict(parameters, inputs));
                    }
                }));
        ModelFailover<Optional<SentenceEncoder>> encoders =
                model.map(open -> SentenceEncoder.of(open, parameters, loader.threads()));
        Optional<EmbeddingModel> embeddings = encoders.current()
                .filter(encoder -> saved.preprocessing().containsKey(ModelHub.TOKENIZER))
                .map(encoder -> new LocalEmbeddingModel(
                        encoders.map(Optional::orElseThrow), saved.preprocessing(), model, true, texts));
        var served = new ServedModel(name, Optional.empty(), embeddings, Optional.of(predictions));
        return embeddings.isEmpty() ? served : withVectors(served, describe(quantization.apply(saved)));
    }
}
