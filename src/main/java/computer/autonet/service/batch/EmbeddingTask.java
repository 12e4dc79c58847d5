package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.dataset.EncoderInputs;
import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.model.TextBackbone;
import computer.autonet.ml.model.bert.Backbones;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.PretrainedHead;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.service.serve.EmbeddingRequest;
import computer.autonet.support.Cores;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Embeds each text of a file. The prefix and the dimensions are applied on this machine, so they need no other function. */
final class EmbeddingTask implements FileTask, ResultLayout {
    private static final List<String> URLS = List.of("/v1/embeddings");

    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private final InputCounts counts = new InputCounts();
    private final ResultTable table;
    private final Map<String, byte[]> files;

    /** Empty for a model that cannot embed, which gives each row an error. */
    private final Optional<TextBackbone> backbone;

    private final String prefix;
    private final OptionalInt dimensions;
    private final Optional<NearestChoice> nearest;
    private boolean batchLines;
    private boolean passages;

    EmbeddingTask(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.request = request;
        this.progress = progress;
        nearest = Optional.of(request.prompts())
                .filter(prompts -> !prompts.choices().isEmpty())
                .map(prompts -> new NearestChoice(prompts, this::vector));
        table = new ResultTable(request, nearest.isPresent() ? nearest.get() : this);
        files = files(model, request.encoder().truncate());
        backbone = Optional.of((ModelManifest) model.definition())
                .filter(manifest -> manifest.family().equals(new BertFamily().name()))
                .map(Backbones::of);
        EncoderSettings settings = request.encoder();
        FileRequest.refuseIf(
                settings.dimensions().orElse(0) > width(),
                "--dimensions is above the model's " + width(),
                "give at most that");
        EmbeddingDefaults declared = EmbeddingDefaults.from(files);
        prefix = settings.prefix().orElse(declared.prefix());
        dimensions = settings.dimensions().isPresent() ? settings.dimensions() : declared.dimensions();
        if (settings.prefix().isEmpty() && !prefix.isEmpty()) {
            progress.accept("note: each text gets the model's default prefix " + EmbeddingDefaults.quote(prefix)
                    + "; --prefix replaces it");
        }
        if (settings.dimensions().isEmpty() && dimensions.orElse(width()) < width()) {
            progress.accept("note: the vectors are shortened to the model's truncate_dim of " + dimensions.getAsInt()
                    + "; --dimensions " + width() + " keeps them whole");
        }
    }

    /** A confidential model's market also sells to buyers who cannot read its files. */
    private static Map<String, byte[]> files(JobModel model, boolean truncate) {
        try {
            return model.preprocessing().get();
        } catch (CodedException e) {
            if (!e.code().equals("MODEL_CONFIDENTIAL")) {
                throw e;
            }
            FileRequest.refuseIf(
                    !truncate,
                    "the model's tokenizer is confidential, so texts that it cuts cannot be marked",
                    "accept that with --truncate");
            return Map.of();
        }
    }

    private int width() {
        return backbone.map(TextBackbone::width).orElse(Integer.MAX_VALUE);
    }

    @Override
    public PieceFormat format() {
        return ModelFormats.embeddings();
    }

    @Override
    public PieceFormat deviceFormat() {
        return backbone.map(known -> ModelFormats.largeEmbeddings(known.width()))
                .orElseGet(this::format);
    }

    @Override
    public void assume(List<Bytes> rows) {
        List<String> texts = rows.stream().map(row -> Pieces.Row.of(row).text()).toList();
        FileRequest.refuseIf(
                nearest.filter(choices -> !choices.areTextsOfAnInput(texts)).isPresent(),
                "the choices are not those that were embedded",
                "give those");
    }

    @Override
    public boolean writesWholeVectors() {
        return !batchLines && nearest.isEmpty() && dimensions.orElse(width()) >= width();
    }

    private boolean normalizes() {
        return model.head().isEmpty();
    }

    @Override
    public Optional<Earlier> earlier() {
        if (nearest.isPresent()
                || passages
                || normalizes()
                || model.published()
                || request.encoder().normalize().isPresent()) {
            return Optional.empty();
        }
        var unitLengths =
                new MarketFunction.Model(((ModelManifest) model.definition()).withoutSetting(PretrainedHead.SETTING));
        return model.function()
                .map(local -> new Earlier(
                        JobModel.of(
                                new LocalFunction(unitLengths, local.blobs()),
                                false,
                                0,
                                ModelLoader.cpu(Cores.DEFAULT_THREADS)),
                        request.withEncoder(request.encoder().withNormalize(true)),
                        "with vectors of length 1"));
    }

    @Override
    public InputCounts counts() {
        return counts;
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        Optional<InputTokenizer> tokenizer = backbone.filter(known -> files.containsKey(ModelHub.TOKENIZER))
                .map(known -> new InputTokenizer(files, Backbones.maxTokens(known)));
        try (var reader =
                new EncoderReader(request, tokenizer, !request.encoder().truncate(), counts, progress)) {
            reader.open(lines, file -> {
                batchLines = reader.hasBatchLines(file);
                if (batchLines) {
                    FileRequest.refuseIf(
                            nearest.isPresent(), "--choices does not apply to batch lines", "give a table of texts");
                    BatchLines.read(
                            file,
                            request,
                            URLS,
                            rows,
                            lines,
                            line -> rows(
                                    reader,
                                    line.line(),
                                    EmbeddingRequest.ofBatchLine(line.body(), width())
                                            .texts()));
                    return;
                }
                reader.readRows(
                        file,
                        Integer.MAX_VALUE,
                        lines,
                        EncoderInputs.Pairs.NEVER,
                        prefix,
                        input -> {},
                        (row, tokens) -> {
                            List<String> warnings = tokens.get().warnings();
                            List<BatchRow> own = nearest.isPresent()
                                    ? nearest.get().textsOf(row.text()).stream()
                                            .map(this::row)
                                            .toList()
                                    : List.of(row(row.text()));
                            var read = BatchLines.Rows.of(own, warnings);
                            BatchLines.add(request, row.line(), row.kept(), row.passage(), read, rows, lines);
                        });
            });
        }
        passages = lines.hasPassages();
    }

    private BatchLines.Rows rows(EncoderReader reader, long line, List<String> texts) {
        return BatchLines.Rows.of(
                texts.stream().map(this::row).toList(),
                reader.tokenize(line, Optional.empty(), prefix, texts, input -> {})
                        .warnings());
    }

    private BatchRow row(String text) {
        int answerBytes = backbone.isPresent() ? ModelFormats.embeddingBytes(width()) : ModelFormats.EMBEDDING_BYTES;
        return new BatchRow(PieceRows.text(prefix + text), 1, answerBytes, Bytes.EMPTY);
    }

    @Override
    public void requireDeliverable(InputLines lines) {
        if (!batchLines) {
            table.requireDeliverable(lines);
        }
    }

    @Override
    public JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        if (batchLines) {
            return ResultTable.writeJsonLines(
                    request,
                    lines,
                    results,
                    (line, outputs) ->
                            BatchLines.response(model, line, outputs, (asked, body) -> answer(asked, outputs, body)));
        }
        return table.write(lines, results);
    }

    private void answer(BatchLines.Request line, List<Bytes> outputs, ObjectNode body) {
        EmbeddingRequest asked = EmbeddingRequest.ofBatchLine(line.body(), width());
        List<PieceRows.Embedding> embeddings =
                outputs.stream().map(EmbeddingTask::embedding).toList();
        asked.answer(
                body,
                embeddings.stream()
                        .map(each -> shorten(each, asked.dimensions().isPresent() ? asked.dimensions() : dimensions))
                        .toList(),
                embeddings.stream().mapToLong(PieceRows.Embedding::tokens).sum());
    }

    @Override
    public List<ResultColumn> columns() {
        return List.of(ResultColumn.vector("embedding"));
    }

    @Override
    public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
        return Collections.singletonList(vector(outputs.get(0)));
    }

    private float[] vector(Bytes output) {
        return shorten(embedding(output), dimensions);
    }

    private static PieceRows.Embedding embedding(Bytes output) {
        return PieceRows.embedding(output).orElseThrow();
    }

    private float[] shorten(PieceRows.Embedding embedding, OptionalInt wanted) {
        return EmbeddingDefaults.shorten(embedding.vector(), wanted, normalizes());
    }
}
