package computer.autonet.ml.data.dataset;

import computer.autonet.base.Passage;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.FileOptions;
import computer.autonet.ml.data.document.Documents;
import computer.autonet.ml.data.document.Outline;
import computer.autonet.ml.data.document.TextSplitter;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.PartFiles;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.support.ProgressMeter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads documents, or the cells of a column, as one input for each passage (BATCH-20, BATCH-21). */
public final class PassageInputs {
    private static final int PENDING_CHARS = 1 << 20;

    /** What a model may read beside a passage. */
    public record Context(Optional<String> query, String file, String heading) {}

    /** Whether the model reads all of a text. Several threads ask at once. */
    @FunctionalInterface
    public interface Limit {
        boolean fits(Context context, String text);
    }

    /**
     * Where the inputs go, in order.
     *
     * @param rejected gets what cannot be read, if the file's notes are {@link BadRows}
     */
    public record Sink(Consumer<List<EncoderInputs.Row>> batches, BiConsumer<BadRows.Rejected, Passage> rejected) {}

    private final DataFile file;
    private final ModelFiles.InputFile input;

    /** Empty for a table. */
    private final Optional<List<Documents.Document>> documents;

    private PassageInputs(DataFile file, ModelFiles.InputFile input, Optional<List<Documents.Document>> documents) {
        this.file = file;
        this.input = input;
        this.documents = documents;
    }

    /**
     * Empty unless the file has documents, or is to be split. Text files whose columns are named are a table.
     *
     * @param out the job's result
     */
    public static Optional<PassageInputs> of(
            DataFile file, ModelFiles.InputFile input, boolean split, Optional<Path> out) {
        boolean namesColumns = input.text().isPresent() || !input.keep().isEmpty();
        boolean table = namesColumns
                && (file.isFolder() ? PartFiles.areOneTable(file.path()) : !Documents.isMarkdown(file.name()));
        Optional<List<Documents.Document>> documents = table ? Optional.empty() : Documents.in(file, split, out);
        if (namesColumns && documents.isPresent()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    file.name() + " is read as documents, which have no columns",
                    "leave out --text and --keep; each row of the result has its file, heading and text");
        }
        return Optional.of(new PassageInputs(file, input, documents)).filter(any -> split || documents.isPresent());
    }

    public boolean hasDocuments() {
        return documents.isPresent();
    }

    /** The same table, with its texts in this column. */
    PassageInputs withColumn(String name) {
        return new PassageInputs(
                file,
                new ModelFiles.InputFile(
                        input.path(),
                        Optional.of(name),
                        input.decimalComma(),
                        input.dateOrder(),
                        input.encoding(),
                        input.sheet(),
                        input.maxBytes(),
                        input.keep()),
                documents);
    }

    /**
     * Passes on the passages. A row's own text has the line ends {@code \n}, so that they change no answer.
     *
     * @param verbatim keeps the line ends, for answers that point into the text
     */
    public void read(EncoderInputs.Pairs pairs, Optional<String> query, boolean verbatim, Limit limit, Sink sink) {
        var reading = new Reading(verbatim, limit, sink);
        if (documents.isEmpty()) {
            reading.readTable(pairs, query);
        } else if (query.isPresent() || pairs == EncoderInputs.Pairs.USUALLY) {
            throw new DataException(
                    DataException.Reason.COLUMN_UNKNOWN,
                    file.name() + " is read as documents, which have no queries",
                    "give a table of pairs, or add --no-query if the model scores single texts");
        } else {
            reading.readDocuments(documents.get());
        }
        reading.rows.flush();
    }

    private final class Reading {
        private final boolean verbatim;
        private final Limit limit;
        private final Sink sink;
        private final EncoderInputs.Batcher rows;

        /** Documents that are read, and wait to be split together. */
        private final List<Supplier<List<EncoderInputs.Row>>> pending = new ArrayList<>();

        private long pendingChars;

        Reading(boolean verbatim, Limit limit, Sink sink) {
            this.verbatim = verbatim;
            this.limit = limit;
            this.sink = sink;
            rows = new EncoderInputs.Batcher(sink.batches);
        }

        void readDocuments(List<Documents.Document> all) {
            List<String> empty = new ArrayList<>();
            try (var meter = ProgressMeter.start("splitting", all.size(), "files")) {
                for (Documents.Document document : all) {
                    textOf(document).ifPresent(text -> {
                        if (TextSplitter.isBlank(text)) {
                            empty.add(document.name());
                        }
                        var whole = new EncoderInputs.Row(1, Optional.empty(), text, Map.of());
                        pending.add(() -> split(whole, document.name(), 0, document.outline(text)));
                        pendingChars += text.length();
                    });
                    if (pendingChars >= PENDING_CHARS) {
                        splitPending();
                    }
                    meter.advance(1);
                }
                splitPending();
            }
            if (empty.size() == all.size()) {
                throw new DataException(
                        DataException.Reason.DATASET_TOO_SMALL,
                        file.name() + " has no text",
                        "give at least one document that is not empty");
            }
            if (!empty.isEmpty()) {
                file.note("empty files have no row: " + Cells.list(empty));
            }
        }

        private Optional<String> textOf(Documents.Document document) {
            try {
                return Optional.of(document.read());
            } catch (DataException e) {
                if (!(file.notes() instanceof BadRows)) {
                    throw e;
                }
                reject(new BadRows.Rejected("1", Map.of(), e), Passage.unreadable(document.name(), 0));
                return Optional.empty();
            }
        }

        void readTable(EncoderInputs.Pairs pairs, Optional<String> query) {
            var index = new AtomicLong();
            Consumer<String> notes = file.notes() instanceof BadRows
                    ? new BadRows(file.notes(), bad -> reject(bad, Passage.unreadable("", index.getAndIncrement())))
                    : file.notes();
            var table = new DataFile(
                    file.path(), file.name(), file.options().usedFor(FileOptions.Use.VERBATIM_INPUTS), notes);
            EncoderInputs.read(
                    table,
                    input,
                    pairs,
                    query,
                    batch -> splitAll(batch.stream()
                            .map(row -> cell(row, index.getAndIncrement()))
                            .toList()));
        }

        private Supplier<List<EncoderInputs.Row>> cell(EncoderInputs.Row row, long index) {
            String text = row.text();
            return () -> TextSplitter.isBlank(text) || limit.fits(new Context(row.query(), "", ""), asRead(text))
                    ? List.of(row(
                            row,
                            row.line(),
                            new Passage("", index, "", 0, text.codePointCount(0, text.length()), text)))
                    : split(row, "", index, Outline.ofMarkdown(text));
        }

        /** A document's passage has its own line, and a cell's that of its row. */
        private List<EncoderInputs.Row> split(EncoderInputs.Row whole, String name, long index, Outline outline) {
            String text = whole.text();
            var splitter = new TextSplitter(text, outline);
            List<EncoderInputs.Row> parts = new ArrayList<>();
            long line = whole.line();
            int position = 0;
            int start = 0;
            for (Outline.Section section : outline.sections()) {
                var context = new Context(whole.query(), name, section.heading());
                for (TextSplitter.Span span : splitter.split(section, part -> limit.fits(context, asRead(part)))) {
                    line += name.isEmpty() ? 0 : TextSplitter.lineEnds(text, position, span.start());
                    start += text.codePointCount(position, span.start());
                    position = span.start();
                    int end = start + text.codePointCount(position, span.end());
                    String part = text.substring(position, span.end());
                    parts.add(row(whole, line, new Passage(name, index, section.heading(), start, end, part)));
                }
            }
            return parts;
        }

        private String asRead(String text) {
            return verbatim ? text : text.replace("\r\n", "\n").replace('\r', '\n');
        }

        private EncoderInputs.Row row(EncoderInputs.Row whole, long line, Passage passage) {
            return new EncoderInputs.Row(
                    line, whole.query(), asRead(passage.text()), whole.kept(), Optional.of(passage));
        }

        /** Splits the texts on several threads, and passes on their passages in order. */
        private void splitAll(List<Supplier<List<EncoderInputs.Row>>> texts) {
            texts.parallelStream().map(Supplier::get).toList().forEach(parts -> parts.forEach(rows::add));
        }

        private void splitPending() {
            splitAll(pending);
            pending.clear();
            pendingChars = 0;
        }

        private void reject(BadRows.Rejected bad, Passage place) {
            splitPending();
            rows.flush();
            sink.rejected.accept(bad, place);
        }
    }
}
