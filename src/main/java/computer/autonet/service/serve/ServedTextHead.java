package computer.autonet.service.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.dataset.EncoderInputs;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.inference.PretrainedHeads;
import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.TokenRows;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.InputBatch;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A pretrained reranker or text classifier. It reads and computes an input as a batch job does. */
final class ServedTextHead implements AutoCloseable {
    private static final int LISTED_INPUTS = 10;

    /** Gives the model's outputs. {@code beforeBatch} may throw to cancel the rest. */
    interface Scorer {
        List<float[]> predict(List<TokenRows.Input> inputs, Runnable beforeBatch);
    }

    private final Scorer model;
    private final ExampleSchema schema;
    private final List<String> labels;
    private final InputTokenizer tokenizer;
    private final ServedTexts accepted;

    ServedTextHead(ModelManifest manifest, Map<String, byte[]> preprocessing, ServedTexts accepted, Scorer model) {
        this.accepted = accepted;
        this.model = model;
        schema = manifest.schema();
        labels = PretrainedHeads.labels(schema, preprocessing);
        tokenizer = new InputTokenizer(preprocessing, limits().maxLength());
    }

    private ServedTextHead(ServedTextHead other, Scorer model) {
        this.model = model;
        accepted = other.accepted;
        schema = other.schema;
        labels = other.labels;
        tokenizer = other.tokenizer;
    }

    /** A view that shares the tokenizer. */
    ServedTextHead scoredBy(Scorer other) {
        return new ServedTextHead(this, other);
    }

    private ExampleSchema.Tokens limits() {
        return (ExampleSchema.Tokens) schema.input();
    }

    /** Whether the model has a single output. */
    boolean reranks() {
        return schema.target() instanceof ExampleSchema.Regression;
    }

    /**
     * The cuts that a request asks for.
     *
     * @param document Cohere's limit for the tokens of each document
     * @param pair vLLM's limit for a document with the query; -1 for the model's
     */
    record Cuts(Optional<Integer> document, Optional<Integer> pair) {
        static final Cuts NONE = new Cuts(Optional.empty(), Optional.empty());
        static final String PAIR = "truncate_prompt_tokens";

        static Cuts read(RequestFields fields) {
            var cuts = new Cuts(
                    fields.integer("max_tokens_per_doc", 1, Integer.MAX_VALUE),
                    fields.integer(PAIR, -1, Integer.MAX_VALUE));
            if (cuts.pair.equals(Optional.of(0))) {
                throw ApiError.invalid(PAIR, "a number of tokens, or -1 for the model's limit");
            }
            return cuts;
        }
    }

    /** Each document with the query. One that the model would cut is refused, unless the request or the server allows that. */
    List<InputTokenizer.Tokenized> pairs(RerankRequest request, Cuts cuts) {
        int most = limits().maxLength();
        boolean mayCut =
                accepted.truncate() || cuts.pair.filter(limit -> limit <= most).isPresent();
        List<InputTokenizer.Tokenized> pairs = new ArrayList<>();
        for (String whole : request.documents()) {
            String document = cuts.document.map(count -> start(whole, count)).orElse(whole);
            InputTokenizer.Tokenized pair = within(
                    request.query(),
                    document,
                    cuts.pair.filter(limit -> limit > 0).orElse(most));
            if (pair.cut() && !mayCut) {
                throw ServedTexts.tooLong("documents", "with the query, the document at index " + pairs.size(), most);
            }
            pairs.add(pair);
        }
        return pairs;
    }

    /** Shortens the document until the pair has at most {@code limit} tokens. */
    private InputTokenizer.Tokenized within(String query, String document, int limit) {
        Function<String, InputTokenizer.Tokenized> read = text -> tokenize(Optional.of(query), text, "documents");
        InputTokenizer.Tokenized pair = read.apply(document);
        if (pair.input().ids().length <= limit) {
            return pair;
        }
        // A text that is cut within a word can have more tokens than were kept.
        for (int room = limit - read.apply("").input().ids().length; room > 0; room--) {
            pair = read.apply(start(document, room));
            if (pair.input().ids().length <= limit) {
                return pair;
            }
        }
        throw ApiError.invalid(Cuts.PAIR, "large enough for the query and a token of each document");
    }

    private String start(String text, int tokens) {
        synchronized (tokenizer) {
            return tokenizer.start(text, tokens);
        }
    }

    /** Answers a batch job's pieces of token ids. */
    MarketModel rows() {
        return LoadedFunction.answering(
                row -> TokenRows.input(row, limits()),
                (inputs, beforeBatch) -> model.predict(inputs, beforeBatch).stream()
                        .map(output ->
                                Optional.of(output).filter(PieceRows::isFinite).map(PieceRows::ofFloats))
                        .toList());
    }

    /** Answers a request to {@code /v1/rerank}, or with {@code cohere} to {@code /v2/rerank}, whose answer has an id. */
    void rerank(String name, RequestFields fields, boolean cohere, ApiResponder responder) {
        Cuts cuts = Cuts.read(fields);
        fields.ignore("priority");
        RerankRequest request = RerankRequest.parse(fields);
        List<InputTokenizer.Tokenized> pairs = pairs(request, cuts);
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("model", name);
        if (cohere) {
            body.put("id", responder.newId("rerank-"));
        }
        request.answer(
                body,
                predict(pairs, responder::requireConnected).stream()
                        .map(output -> output[0])
                        .toList());
        responder.send(body.putPOJO("warnings", warnings(pairs)));
    }

    /** The model behind {@code /v1/predict}. */
    PredictionModel predictions() {
        return new PredictionModel(
                schema, reranks() ? List.of() : labels, value -> value, Optional.of("text"), this::read);
    }

    private List<PredictionModel.Batch> read(ModelFiles.InputFile input, Consumer<String> notes) {
        List<InputTokenizer.Tokenized> inputs = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        List<String> marks = new ArrayList<>();
        TextInputs.open(
                input,
                notes,
                file -> EncoderInputs.read(
                        file,
                        input,
                        pairs(),
                        Optional.empty(),
                        batch -> batch.forEach(row -> {
                            PredictionModel.requireBounded(inputs.size() + 1);
                            inputs.add(tokenize(row.query(), row.text(), "input"));
                            marks.add(mark(row, inputs.get(inputs.size() - 1)));
                            lines.add(Long.toString(row.line()));
                        })));
        warnings(inputs).forEach(warning -> notes.accept("warning: " + warning));
        return NeuralNetwork.split(
                        IntStream.range(0, inputs.size()).toArray(),
                        i -> inputs.get(i).input().ids().length,
                        InputBatch.MAX_TOKENS)
                .stream()
                .map(part -> new PredictionModel.Batch(
                        part.length,
                        lines.subList(part[0], part[0] + part.length),
                        marks.subList(part[0], part[0] + part.length),
                        () -> predict(inputs.subList(part[0], part[0] + part.length), () -> {})
                                .toArray(float[][]::new)))
                .toList();
    }

    private EncoderInputs.Pairs pairs() {
        if (accepted.alone()) {
            return EncoderInputs.Pairs.NEVER;
        }
        return reranks() ? EncoderInputs.Pairs.USUALLY : EncoderInputs.Pairs.IF_NAMED;
    }

    /** What the model does not see of a row; empty if it reads all of it. */
    private String mark(EncoderInputs.Row row, InputTokenizer.Tokenized read) {
        List<String> problems = new ArrayList<>();
        if (row.text().isBlank() || row.query().filter(String::isBlank).isPresent()) {
            problems.add("a text is empty");
        }
        if (read.cut()) {
            problems.add("the input is cut to the model's " + limits().maxLength() + " tokens");
        }
        if (read.unreadable()) {
            problems.add("most words are unknown to the model");
        }
        return String.join("; ", problems);
    }

    private InputTokenizer.Tokenized tokenize(Optional<String> query, String text, String parameter) {
        InputTokenizer.Tokenized tokenized;
        synchronized (tokenizer) {
            tokenized = tokenizer.encode(query, text);
        }
        if (!tokenized.input().fits(limits())) {
            throw ApiError.invalid(parameter, "texts with at least one token, and none outside the model's vocabulary");
        }
        return tokenized;
    }

    private List<float[]> predict(List<InputTokenizer.Tokenized> inputs, Runnable beforeBatch) {
        return model.predict(
                inputs.stream().map(InputTokenizer.Tokenized::input).toList(), beforeBatch);
    }

    private List<String> warnings(List<InputTokenizer.Tokenized> inputs) {
        return Stream.of(
                        warning(
                                inputs,
                                InputTokenizer.Tokenized::cut,
                                "are cut to the model's " + limits().maxLength() + " tokens"),
                        warning(
                                inputs,
                                InputTokenizer.Tokenized::unreadable,
                                "have mostly words that are unknown to the model"))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<String> warning(
            List<InputTokenizer.Tokenized> inputs, Predicate<InputTokenizer.Tokenized> affected, String problem) {
        List<String> indices = IntStream.range(0, inputs.size())
                .filter(i -> affected.test(inputs.get(i)))
                .mapToObj(Integer::toString)
                .toList();
        return indices.isEmpty()
                ? Optional.empty()
                : Optional.of(indices.size() + " of " + inputs.size() + " inputs " + problem + ": index "
                        + String.join(", ", indices.subList(0, Math.min(LISTED_INPUTS, indices.size())))
                        + (indices.size() > LISTED_INPUTS ? ", ..." : ""));
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
