package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.dataset.PassageInputs;
import computer.autonet.ml.data.dataset.PassagePrompts;
import computer.autonet.ml.data.dataset.PromptInputs;
import computer.autonet.ml.data.dataset.PromptTemplate;
import computer.autonet.ml.data.dataset.TextInputs;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.CorpusChat;
import computer.autonet.ml.inference.GenerationJson;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.serve.BatchCompletions;
import computer.autonet.support.UserError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Generates an answer for each prompt or batch line of a file. */
final class TextTask implements FileTask {
    private static final List<String> URLS =
            List.of(BatchCompletions.CHAT, BatchCompletions.COMPLETIONS, BatchCompletions.RESPONSES);
    private static final int MAX_NAMED_FIELDS = 20;

    private final JobModel model;
    private final ModelManifest manifest;
    private final FileRequest request;
    private final PromptSettings settings;
    private final Consumer<String> progress;
    private final InputCounts counts = new InputCounts();
    private final AnswerColumns columns;
    private final ResultTable table;
    private boolean mayExtend = true;
    private boolean extended;
    private boolean batchLines;
    private boolean chat;
    private boolean split;

    TextTask(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.manifest = (ModelManifest) model.definition();
        this.request = request;
        this.settings = request.prompts();
        this.progress = progress;
        FileRequest.refuseIf(
                settings.template().isPresent() && request.input().text().isPresent(),
                "--text and --template exclude each other",
                "name the column in the template, as in {"
                        + request.input().text().orElse("") + "}");
        FileRequest.refuseIf(
                !settings.descriptions().isEmpty()
                        && settings.template()
                                .filter(text -> new PromptTemplate(text).names().contains("choices"))
                                .isEmpty(),
                "the language model would not see --describe",
                "show the choices with {choices} in --template");
        columns = new AnswerColumns(settings, counts);
        table = new ResultTable(request, columns);
    }

    @Override
    public PieceFormat format() {
        PieceFormat format = ModelFormats.prompts(model.takesPieces());
        return format instanceof FramedPieces framed
                ? new FramedPieces(
                        framed.sizes(), framed.unit(), framed.wellFormed().and(columns::obeysFormat))
                : format;
    }

    @Override
    public void keepFunction() {
        mayExtend = GenerationJson.isExtended(manifest);
    }

    /** Plain rows keep the function that every release sells. */
    @Override
    public JobModel answering(JobModel given) {
        return extended ? given.extended() : given;
    }

    @Override
    public Optional<Earlier> earlier() {
        return chat && !split && settings.chat().isEmpty() && settings.system().isEmpty()
                ? Optional.of(
                        new Earlier(model, request.withPrompts(settings.withChat(false)), "without the chat template"))
                : Optional.empty();
    }

    @Override
    public InputCounts counts() {
        return counts;
    }

    private BatchCompletions completions() {
        return new BatchCompletions(tokenizer(), mayExtend);
    }

    private Optional<PromptTokenizer> tokenizer() {
        try {
            return Optional.of(
                    LanguageModels.tokenizer(manifest, model.preprocessing().get()));
        } catch (CodedException e) {
            if (!e.code().equals("MODEL_CONFIDENTIAL")) {
                throw e;
            }
            return Optional.empty();
        }
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        FileRequest.refuseIf(
                !mayExtend && settings.format().isPresent(),
                "this market sells the model without --choices and --schema",
                "name the model with --model instead of --market");
        Optional<PromptTokenizer> tokenizer = tokenizer();
        try (var completions = new BatchCompletions(tokenizer, mayExtend)) {
            TextInputs.open(request.input(), InputLines.sink(request.keepGoing(), progress, lines::add), file -> {
                Optional<PassageInputs> passages = request.passages(file);
                split = passages.isPresent();
                batchLines = !split && request.input().text().isEmpty() && BatchLines.areIn(file);
                if (batchLines) {
                    readBatchLines(file, completions, rows, lines);
                    return;
                }
                Consumer<PromptInputs.Row> prompts = promptReader(file, completions, rows, lines);
                Optional<PromptTemplate> template = settings.template().map(PromptTemplate::new);
                if (split) {
                    FileRequest.refuseIf(
                            tokenizer.isEmpty(),
                            "texts cannot be split without the model's tokenizer",
                            "give a table of short texts");
                    new PassagePrompts(passages.orElseThrow(), template, constants())
                            .read((prompt, text) -> fits(tokenizer.get(), prompt, text), prompts, lines::addRejected);
                } else if (template.isPresent()) {
                    new PromptInputs(file, request.input(), prompts).read(template.get(), constants());
                } else {
                    new PromptInputs(file, request.input(), prompts).read(chat);
                }
            });
        } catch (DataFileException e) {
            throw Predictor.inputError(e);
        }
    }

    private void readBatchLines(DataFile file, BatchCompletions completions, RowSpool rows, InputLines lines) {
        FileRequest.refuseIf(
                settings.template().isPresent() || settings.format().isPresent(),
                "--template, --choices and --schema do not apply to batch lines",
                "give each line its response_format or structured_outputs");
        GenerationSettings usual = settings.generation();
        file.note("a line without its own settings gets --max-tokens " + usual.maxTokens() + ", --temperature "
                + usual.temperature() + " and --top-p " + usual.topP());
        Set<String> dropped = new TreeSet<>();
        BatchLines.read(file, request, URLS, rows, lines, line -> {
            ObjectNode body = RequestBodies.ofLine(line, settings.system(), field -> {
                if (dropped.size() < MAX_NAMED_FIELDS) {
                    dropped.add(field);
                }
            });
            List<String> warnings = new ArrayList<>();
            BatchCompletions.Plan plan = accept(completions.plan(line.url(), body, usual, line.index()));
            if (plan.error().isEmpty() && RequestBodies.asksNothing(body)) {
                markBlank(line.line(), warnings);
            }
            return new BatchLines.Rows(plan.rows(), plan.error(), warnings);
        });
        if (!dropped.isEmpty()) {
            file.note("the model does not see these fields of messages: " + Cells.list(dropped));
        }
    }

    private BatchCompletions.Plan accept(BatchCompletions.Plan plan) {
        if (!model.takesPieces()) {
            plan.rows().forEach(ModelFormats::requireLoggable);
        }
        extended |= plan.extended();
        return plan;
    }

    private Consumer<PromptInputs.Row> promptReader(
            DataFile file, BatchCompletions completions, RowSpool rows, InputLines lines) {
        chat = settings.chats(() -> LanguageModels.expectsChat(
                manifest,
                () -> completions
                        .hasChatTemplate()
                        .orElseThrow(() -> new UserError(
                                "OPTIONS_INVALID",
                                "the model's files are confidential, so it is unknown whether it has a chat template",
                                "add --chat for a chat model, and otherwise --no-chat"))));
        return row -> {
            BatchLines.Rows read;
            try {
                List<String> warnings = new ArrayList<>();
                BatchCompletions.Plan plan = accept(plan(row.prompt(), lines.count(), completions, file, warnings));
                if (plan.error().isEmpty()) {
                    inspect(row, lines.count() == 0, file, warnings);
                }
                read = new BatchLines.Rows(plan.rows(), plan.error(), warnings);
            } catch (CodedException e) {
                read = BatchLines.Rows.failed(e);
            }
            BatchLines.add(request, row.line(), row.kept(), row.passage(), read, rows, lines);
        };
    }

    /** A passage leaves room for the longest answer, but keeps half of the context. */
    private boolean fits(PromptTokenizer tokenizer, PromptInputs.Prompt prompt, String passage) {
        int context = tokenizer.contextLength();
        int room = context - Math.min(settings.generation().maxTokens(), context / 2);
        List<ChatTurn> turns = turns(prompt);
        try {
            return (turns.isEmpty() ? tokenizer.encode(prompt.text()) : tokenizer.encodeChat(turns)).length <= room
                    && request.encoder().split().allows(() -> tokenizer.encode(passage).length);
        } catch (GenerationException e) {
            // Any other fault is reported with the passage's row.
            return e.reason() != GenerationException.Reason.CONTEXT_EXCEEDED;
        }
    }

    /** The placeholders that the flags fill. */
    private Map<String, String> constants() {
        Map<String, String> constants = new HashMap<>();
        settings.schemaTree()
                .ifPresent(schema -> constants.put(
                        "schema", new String(MarketJson.write(schema).toArray(), StandardCharsets.UTF_8)));
        if (!settings.choices().isEmpty()) {
            constants.put("choices", settings.describeChoices());
        }
        return constants;
    }

    /** Each input takes the next seed, so that equal prompts differ. */
    private BatchCompletions.Plan plan(
            PromptInputs.Prompt prompt,
            long index,
            BatchCompletions completions,
            DataFile file,
            List<String> warnings) {
        if (prompt.text().isEmpty() && prompt.chat().isEmpty()) {
            throw settings.template().isPresent()
                    ? new UserError("PROMPT_INVALID", "every column that the template names is empty", "fill one")
                    : new UserError("PROMPT_INVALID", "the prompt is empty", "give one");
        }
        GenerationSettings usual = settings.generation();
        List<ChatTurn> turns = turns(prompt);
        Optional<CorpusChat> toolChat = prompt.chat().filter(CorpusChat::usesTools);
        boolean free = settings.choices().isEmpty() && settings.schema().isEmpty();
        if (toolChat.isEmpty() && free) {
            return completions.plan(prompt.text(), turns, usual.withSeed(usual.seed() + index));
        }
        // A model that is offered tools may answer with a call, which is none of the choices and no instance of the
        // schema.
        boolean offersTools = free && completions.showsTools();
        if (toolChat.isPresent() && !offersTools) {
            warnings.add("the model does not see the tools");
            file.warn("the model does not see the records' tools, because "
                    + (free ? "its chat template has none" : "it must answer within --choices or --schema"));
        }
        ObjectNode body = toolChat.map(given -> RequestBodies.ofToolChat(given, settings.system(), offersTools))
                .orElseGet(() -> turns.isEmpty() ? GenerationJson.text(prompt.text()) : GenerationJson.chat(turns));
        return completions.plan(
                turns.isEmpty() ? BatchCompletions.COMPLETIONS : BatchCompletions.CHAT,
                RequestBodies.restrict(body, settings),
                usual,
                index);
    }

    /** Empty for a text that is continued as it is. */
    private List<ChatTurn> turns(PromptInputs.Prompt prompt) {
        List<ChatTurn> turns = new ArrayList<>(prompt.chat()
                .map(CorpusChat::turns)
                .orElse(chat ? List.of(new ChatTurn("user", prompt.text())) : List.of()));
        if (!turns.isEmpty() && !turns.get(0).role().equals("system")) {
            settings.system().ifPresent(message -> turns.add(0, new ChatTurn("system", message)));
        }
        return turns;
    }

    /** Reports what makes a valid prompt's answer worthless. */
    private void inspect(PromptInputs.Row row, boolean first, DataFile file, List<String> warnings) {
        PromptInputs.Prompt prompt = row.prompt();
        List<ChatTurn> turns = turns(prompt);
        String origin = Long.toString(row.line());
        if (prompt.lacksCell()) {
            counts.mark(
                    InputCounts.Kind.EMPTY,
                    origin,
                    "a column of the template is empty",
                    "the prompt is sent without it",
                    warnings);
        } else if ((turns.isEmpty()
                        ? prompt.text()
                        : turns.get(turns.size() - 1).content())
                .isBlank()) {
            markBlank(row.line(), warnings);
        }
        if (!first) {
            return;
        }
        List<String> wanted = new ArrayList<>(settings.choices());
        settings.schemaTree()
                .ifPresent(schema -> schema.path("properties").fieldNames().forEachRemaining(wanted::add));
        String shown = (prompt.text() + turns).toLowerCase(Locale.ROOT);
        if (!wanted.isEmpty() && wanted.stream().noneMatch(word -> shown.contains(word.toLowerCase(Locale.ROOT)))) {
            String name = settings.choices().isEmpty() ? "schema" : "choices";
            file.note("the model does not see the " + name + ", and may answer worse; show it with {" + name
                    + "} in --template");
        }
    }

    private void markBlank(long line, List<String> warnings) {
        counts.mark(
                InputCounts.Kind.EMPTY,
                Long.toString(line),
                "the prompt or its last message is blank",
                "it is sent as it is",
                warnings);
    }

    @Override
    public void requireDeliverable(InputLines lines) {
        if (!batchLines) {
            table.requireDeliverable(lines);
        }
    }

    @Override
    public JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        if (!batchLines) {
            JobOutput.Answers answers = table.write(lines, results);
            Optional<String> only = columns.onlyChoice();
            only.ifPresent(choice -> progress.accept("warning: every row has the same answer, " + Cells.quote(choice)
                    + "; unless that is right, explain the choices in --template, or use a larger model"));
            return new JobOutput.Answers(answers.inputs(), answers.failed(), answers.listed(), only);
        }
        try (BatchCompletions completions = completions()) {
            return ResultTable.writeJsonLines(
                    request, lines, results, (line, outputs) -> response(line, outputs, completions));
        }
    }

    private JsonNode response(InputLines.Line line, List<Bytes> outputs, BatchCompletions completions) {
        AnswerColumns.countCut(line, outputs.stream().map(MarketJson::read), "", counts);
        return BatchLines.response(
                model,
                line,
                outputs,
                (given, body) -> body.setAll(completions.answer(
                        given.url(),
                        RequestBodies.ofLine(given, settings.system(), field -> {}),
                        settings.generation(),
                        given.line(),
                        outputs)));
    }
}
