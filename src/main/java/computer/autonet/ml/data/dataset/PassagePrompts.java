package computer.autonet.ml.data.dataset;

import computer.autonet.base.Passage;
import computer.autonet.ml.data.BadRows;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.Cells;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** Makes a prompt of each passage. A template names the passage as {@code text} or by its column, and may add its heading and file. */
public final class PassagePrompts {
    private static final String HEADING = "heading";
    private static final String FILE = "file";

    private final PassageInputs passages;
    private final PromptTemplate template;
    private final Map<String, String> constants;
    private final String field;

    /** {@code constants} fill further placeholders. */
    public PassagePrompts(PassageInputs inputs, Optional<PromptTemplate> given, Map<String, String> constants) {
        this.constants = constants;
        template = given.orElseGet(() -> new PromptTemplate("{text}"));
        boolean documents = inputs.hasDocuments();
        List<String> fields = template.names().stream()
                .filter(name -> !constants.containsKey(name)
                        && !(documents && List.of(HEADING, FILE).contains(name)))
                .toList();
        if (documents ? !fields.equals(List.of("text")) : fields.size() != 1) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "the template names " + (fields.isEmpty() ? "no text" : Cells.list(fields)),
                    documents
                            ? "for documents, name {text}, and if you like {heading} and {file}"
                            : "with --split, name only the column to split");
        }
        field = fields.get(0);
        passages = documents || given.isEmpty() ? inputs : inputs.withColumn(field);
    }

    /**
     * Passes on the prompts.
     *
     * @param fits tests a prompt, and the passage in it
     */
    public void read(
            BiPredicate<PromptInputs.Prompt, String> fits,
            Consumer<PromptInputs.Row> rows,
            BiConsumer<BadRows.Rejected, Passage> rejected) {
        passages.read(
                EncoderInputs.Pairs.NEVER,
                Optional.empty(),
                false,
                (context, text) -> fits.test(prompt(context.file(), context.heading(), text), text),
                new PassageInputs.Sink(batch -> batch.stream().map(this::row).forEach(rows), rejected));
    }

    private PromptInputs.Row row(EncoderInputs.Row row) {
        Passage passage = row.passage().orElseThrow();
        return new PromptInputs.Row(
                row.line(), prompt(passage.file(), passage.heading(), row.text()), row.kept(), row.passage());
    }

    private PromptInputs.Prompt prompt(String file, String heading, String text) {
        return PromptInputs.Prompt.of(
                text.isBlank()
                        ? ""
                        : template.fill(name -> name.equals(field)
                                ? text
                                : constants.getOrDefault(name, name.equals(FILE) ? file : heading)));
    }
}
