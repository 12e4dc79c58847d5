package computer.autonet.service.serve;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.SentenceTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.service.predict.Predictor;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/** Gives a model whose answers are bought the endpoints of a local one. Only its preprocessing runs here. */
public final class BoughtEndpoints {
    private BoughtEndpoints() {}

    /** Refuses a model that has no endpoint. */
    public static void requireServed(String name, ModelDefinition definition) {
        if (definition instanceof ModelManifest manifest
                && PretrainedHead.of(manifest).equals(Optional.of(PretrainedHead.TOKEN))) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    "the token classification head of " + name + " is not served",
                    "buy entities with infer, or add --embed for its encoder's vectors");
        }
    }

    public static ServedModel of(
            String name,
            ModelDefinition definition,
            Supplier<Map<String, byte[]>> preprocessing,
            TrainingColumns training,
            ServedTexts texts,
            RowSeller seller) {
        return ServedModel.bought(
                definition instanceof ModelManifest manifest
                        ? views(name, manifest, preprocessing.get(), training, texts, seller)
                        : request -> ServedModel.of(
                                name,
                                PredictionModel.of(
                                        (ModelSpec) definition,
                                        images -> request.numbers(cancelled -> seller.predict(images, cancelled)))));
    }

    private static Function<BuyingRequest, ServedModel> views(
            String name,
            ModelManifest manifest,
            Map<String, byte[]> files,
            TrainingColumns training,
            ServedTexts texts,
            RowSeller seller) {
        if (LanguageModels.generatesText(manifest)) {
            PromptTokenizer tokenizer = LanguageModels.tokenizer(manifest, files);
            var conventions = Optional.of(new ChatConventions(tokenizer));
            var job = new BatchLineModel.Job(
                    Optional.of(tokenizer), () -> conventions, GenerationJson.isExtended(manifest));
            return request -> ServedModel.of(name, new BoughtCompletionModel(job, seller, request));
        }
        Optional<PretrainedHead> head = PretrainedHead.of(manifest);
        if (head.equals(Optional.of(PretrainedHead.SEQUENCE))) {
            var reader = new ServedTextHead(manifest, files, texts, (inputs, beforeBatch) -> List.of());
            return request -> {
                ServedTextHead own = reader.scoredBy((inputs, beforeBatch) ->
                        List.of(request.numbers(cancelled -> seller.score(inputs, cancelled))));
                return ServedModel.of(name, Optional.empty(), Optional.of(own));
            };
        }
        Optional<Encoder> encoder = Optional.of(manifest)
                .filter(text -> text.family().equals(new BertFamily().name())
                        && text.schema().input().featurePart().isEmpty()
                        && files.containsKey(ModelHub.TOKENIZER))
                .map(text -> new Encoder(
                        new SentenceTokenizer(files, Backbones.maxTokens(Backbones.of(text))),
                        Backbones.of(text).width(),
                        head.isEmpty(),
                        EmbeddingDefaults.from(files)));
        boolean predicts = encoder.isEmpty() || files.containsKey(Preprocessing.FILE);
        return request -> new ServedModel(
                name,
                Optional.empty(),
                encoder.map(known -> new Embeddings(known, texts, seller, request)),
                predicts
                        ? Optional.of(PredictionModel.of(new Predictor(
                                manifest,
                                files,
                                training,
                                inputs -> request.numbers(cancelled -> seller.predict(inputs, cancelled)))))
                        : Optional.empty());
    }

    private record Encoder(SentenceTokenizer tokenizer, int width, boolean normalizes, EmbeddingDefaults defaults) {}

    private record Embeddings(Encoder encoder, ServedTexts accepted, RowSeller seller, BuyingRequest request)
            implements EmbeddingModel {
        /** A provider cuts a long text in silence, so it is refused here, before anything is paid. */
        @Override
        public Result embed(List<String> texts, Runnable beforeBatch) {
            List<int[]> sequences = accepted.encode(encoder.tokenizer, texts);
            if (sequences.stream().anyMatch(ids -> ids.length == 0)) {
                throw ApiError.invalid("input", "a text with at least one token");
            }
            return new Result(
                    request.use(request.buy(cancelled -> seller.embed(texts, width(), cancelled))).stream()
                            .map(output ->
                                    PieceRows.embedding(output).orElseThrow().vector())
                            .toList(),
                    sequences.stream().mapToInt(ids -> ids.length).sum());
        }

        @Override
        public void requireWhole(List<String> texts) {
            var unused = accepted.encode(encoder.tokenizer, texts);
        }

        @Override
        public int width() {
            return encoder.width;
        }

        @Override
        public boolean normalizes() {
            return encoder.normalizes;
        }

        @Override
        public EmbeddingDefaults defaults() {
            return encoder.defaults;
        }

        @Override
        public void close() {
            encoder.tokenizer.close();
        }
    }
}
