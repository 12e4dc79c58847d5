package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.language.ChatTurn;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads questions and their answers from a table in any format (GRPO-09). */
public final class QuestionFile {
    private static final List<String> PROMPTS = List.of("prompt", "question", "problem", "instruction", "input");
    private static final List<String> ANSWERS = List.of("answer", "solution", "completion", "response", "output");

    /** Columns that continue the question, in this order. */
    private static final List<String> ADDITIONS = List.of("input", "context", "passage");

    private static final List<String> SYSTEM = List.of("system", "system_prompt");

    /** Columns that a question probably needs. Choices and histories have no standard form as text. */
    private static final Pattern NEEDED =
            Pattern.compile("(input|context|passage|history|choices?|options?)([._\\d].*)?|[a-d]");

    /** The columns of one message of a prompt. Without a role, the user asks. */
    private record Message(Optional<Integer> role, int content) {}

    private final DataImporter importer;
    private final TableFile table;
    private final List<Message> messages = new ArrayList<>();
    private final boolean readsColumns;
    private final List<Integer> additions;
    private final Optional<Integer> system;
    private final int answer;
    private final Optional<Integer> level;
    private final List<TaskText> questions = new ArrayList<>();
    private final List<CellType> types = new ArrayList<>();
    private final List<Long> incomplete = new ArrayList<>();
    private Optional<TaskText> unspelled = Optional.empty();
    private long chars;

    private QuestionFile(DataImporter importer, Path path, boolean readsLevels) {
        this.importer = importer;
        Optional<String> text = importer.options().text();
        Optional<String> label = importer.options().label();
        List<String> prompts = text.map(List::of).orElse(PROMPTS);
        List<String> answers = label.map(List::of).orElse(ANSWERS);
        this.table = importer.table(
                path, Stream.concat(prompts.stream(), answers.stream()).toList());
        prompts.stream().takeWhile(name -> messages.isEmpty()).forEach(this::findMessages);
        if (messages.isEmpty()) {
            throw missing(prompts, "--text");
        }
        this.answer = answers.stream()
                .flatMap(name -> table.find(name).stream())
                .findFirst()
                .orElseThrow(() -> missing(answers, "--label"));
        this.level = table.find("level").filter(column -> readsLevels);
        this.readsColumns = importer.options().revision().has(ReaderFeature.QUESTION_COLUMNS);
        boolean completes = readsColumns && text.isEmpty();
        this.additions = completes ? spare(ADDITIONS).toList() : List.of();
        this.system = spare(SYSTEM).filter(column -> completes).findFirst();
    }

    private Stream<Integer> spare(List<String> names) {
        return names.stream()
                .flatMap(name -> table.find(name).stream())
                .filter(column -> column != answer && messages.stream().noneMatch(each -> each.content == column));
    }

    /**
     * Returns a reader for the files of one training, which gives each file's questions in its order.
     *
     * @param reward the value of {@code --reward}
     * @param readsLevels whether a column {@code level} is read
     */
    public static Function<Path, List<TaskText>> reader(DataImporter importer, String reward, boolean readsLevels) {
        var numbers = new NumericAnswers(importer.options());
        return path -> {
            var file = new QuestionFile(importer, path, readsLevels);
            file.table.forEach(file::add);
            file.report(reward);
            if (file.questions.isEmpty()) {
                throw new DataException(
                        DataException.Reason.DATASET_TOO_SMALL,
                        file.table.name() + " has no question with an answer",
                        "fill in both columns");
            }
            return reward.equals(EnvironmentFile.NUMBER) ? numbers.read(file.questions, file.types) : file.questions;
        };
    }

    /** A prompt is a text, or a list of messages, which a table reader flattens into columns. */
    private void findMessages(String name) {
        table.find(name).ifPresent(column -> messages.add(new Message(Optional.empty(), column)));
        for (int i = 0; table.find(name + "." + i + ".content").isPresent(); i++) {
            messages.add(new Message(table.find(name + "." + i + ".role"), table.require(name + "." + i + ".content")));
        }
    }

    private DataException missing(List<String> names, String flag) {
        return new DataException(
                DataException.Reason.COLUMN_UNKNOWN,
                table.name() + " has no column " + (names.size() == 1 ? "" : "named one of ") + Cells.list(names),
                "name one with " + flag + ": it has " + Cells.list(table.columns()));
    }

    private String text(TableRow row, int column) {
        if (!readsColumns) {
            return row.cell(column);
        }
        // Python writes a missing value to JSON as the number NaN.
        return row.type(column).isNumber() && Cells.isMissing(row.cell(column))
                ? ""
                : CellInterpreter.text(row, column).replace("\r\n", "\n");
    }

    private List<ChatTurn> prompt(TableRow row) {
        List<ChatTurn> turns = new ArrayList<>();
        for (Message message : messages) {
            String content = text(row, message.content);
            if (!content.isEmpty()) {
                turns.add(
                        new ChatTurn(message.role.map(row::cell).orElse("user").toLowerCase(Locale.ROOT), content));
            }
        }
        if (turns.isEmpty()) {
            return turns;
        }
        int asked = Math.max(0, turns.stream().map(ChatTurn::role).toList().lastIndexOf("user"));
        additions.stream()
                .map(column -> text(row, column))
                .filter(part -> !part.isEmpty())
                .forEachOrdered(part -> turns.set(
                        asked,
                        new ChatTurn(turns.get(asked).role(), turns.get(asked).content() + "\n\n" + part)));
        system.map(column -> text(row, column))
                .filter(content -> !content.isEmpty() && !turns.get(0).role().equals("system"))
                .ifPresent(content -> turns.add(0, new ChatTurn("system", content)));
        return List.copyOf(turns);
    }

    private void add(TableRow row) {
        List<ChatTurn> prompt = prompt(row);
        String truth = text(row, answer);
        if (prompt.isEmpty() || truth.isEmpty()) {
            incomplete.add(row.line());
            return;
        }
        if (truth.getBytes(StandardCharsets.UTF_8).length > Environment.MAX_TRUTH_BYTES) {
            throw DataLimits.exceeded(
                    table.locate(row.line(), answer), Environment.MAX_TRUTH_BYTES, "bytes", "shorten the answer");
        }
        var question = new TaskText(
                level.map(column -> level(row, column)).orElse(1), prompt, truth, table.locate(row.line()));
        questions.add(question);
        CellType type = row.type(answer);
        types.add(readsColumns ? type : CellType.UNTYPED);
        if (unspelled.isEmpty()
                && (type == CellType.BOOLEAN
                        || type == CellType.TIME
                        || type.unitNanos() > 0
                        || (type.isNumber() && row.cell(answer).contains(".")))) {
            unspelled = Optional.of(question);
        }
        chars += question.chars();
        if (questions.size() > TaskSplit.MAX_TASKS) {
            throw DataLimits.exceeded(table.name(), TaskSplit.MAX_TASKS, "questions", "use a sample of them");
        }
        if (chars > TaskText.MAX_TOTAL_CHARS) {
            throw DataLimits.exceeded(table.name(), TaskText.MAX_TOTAL_CHARS, "characters", "use a sample of it");
        }
    }

    private int level(TableRow row, int column) {
        double value = CellInterpreter.plainNumber(
                        row.cell(column).replaceFirst("(?i)^level *", ""), row.type(column), DecimalMark.POINT)
                .map(BigDecimal::doubleValue)
                .orElse(Double.NaN);
        if (!(value >= 1 && value <= Environment.MAX_LEVELS) || value != Math.rint(value)) {
            throw DataException.malformed(
                    table.locate(row.line(), column) + ": " + Cells.quote(row.cell(column)) + " is not a level",
                    "give a whole number from 1 to " + Environment.MAX_LEVELS);
        }
        return (int) value;
    }

    private void report(String reward) {
        unspelled
                .filter(question -> reward.equals(EnvironmentFile.EXACT))
                .ifPresent(question -> importer.note("warning: " + question.place()
                        + ": the answer is stored as a value, and only the spelling " + Cells.quote(question.truth())
                        + " earns a reward; store answers as text, or use --reward number for numbers"));
        table.skipped().forEach(skipped -> note(skipped.describe()));
        if (!incomplete.isEmpty()) {
            note(incomplete.size() + " of the rows lack a question or an answer and are left out, first line "
                    + incomplete.get(0));
        }
        Set<Integer> used = new HashSet<>(Set.of(answer));
        level.ifPresent(used::add);
        system.ifPresent(used::add);
        used.addAll(additions);
        for (Message message : messages) {
            used.add(message.content);
            message.role.ifPresent(used::add);
        }
        List<String> unused = IntStream.range(0, table.columns().size())
                .filter(column -> !used.contains(column))
                .mapToObj(table.columns()::get)
                .toList();
        if (!unused.isEmpty()) {
            note("columns that are not used: " + Cells.list(unused));
        }
        List<String> needed = unused.stream()
                .filter(name -> NEEDED.matcher(Cells.columnKey(name)).matches())
                .toList();
        if (!needed.isEmpty()
                && importer.options().text().isEmpty()
                && importer.options().revision().has(ReaderFeature.COMPLETE_QUESTIONS)) {
            throw DataException.malformed(
                    table.name() + ": the model would not see " + Cells.list(needed),
                    "put all that it needs into the question's text, or name the question's column with --text");
        }
    }

    private void note(String text) {
        importer.note("note: " + table.name() + ": " + text);
    }
}
