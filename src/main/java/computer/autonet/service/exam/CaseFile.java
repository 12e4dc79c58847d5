package computer.autonet.service.exam;

import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.RaggedRows;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.file.PathNames;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads a community's own cases: a table in the columns of the built-in ones, which a header may name in any order. */
final class CaseFile {
    private static final List<String> COLUMNS = List.of("part", "ruling", "title", "text", "answer", "picture");
    private static final Set<String> KNOWN = Set.of("part", "ruling", "title", "text", "yes", "no");
    private static final String FORM = "give the columns part, ruling (yes or no), title and text, and for a reported"
            + " project also answer and picture (- for none)";
    private static final int MAX_CASES = 10_000;

    /** The limit of a proposal and of an exhibit in a real trial. */
    private static final int MAX_TEXT = 10_000;

    private final Path file;
    private final List<ExamCase> cases = new ArrayList<>();
    private List<String> columns = COLUMNS;
    private boolean hasHeader;

    /** The first row that is no case. It is an error unless a header follows, above which it is a title. */
    private Optional<UserError> beforeHeader = Optional.empty();

    private CaseFile(Path file) {
        this.file = file;
    }

    static List<ExamCase> read(Path file) {
        var reader = new CaseFile(file);
        RaggedRows.forEach(DataFile.of(file), KNOWN, reader::add);
        if (reader.beforeHeader.isPresent()) {
            throw reader.beforeHeader.get();
        }
        if (reader.cases.isEmpty()) {
            throw new UserError("CASES_INVALID", file + " has no cases", FORM);
        }
        return reader.cases;
    }

    private void add(TableRow row) {
        List<String> keys = row.cells().stream().map(Cells::columnKey).toList();
        if (isComment(row)) {
            return;
        }
        if (ruling(row) == 0
                && keys.stream().filter(COLUMNS::contains).distinct().count() > 1) {
            header(row, keys);
        } else {
            try {
                cases.add(parse(row));
            } catch (UserError e) {
                if (hasHeader || !cases.isEmpty()) {
                    throw beforeHeader.orElse(e);
                }
                beforeHeader = beforeHeader.or(() -> Optional.of(e));
            }
        }
    }

    /** A first cell such as "#12" begins no comment in a case, nor does the column name "#". */
    private boolean isComment(TableRow row) {
        return row.cell(0).matches("(?s)#\\D.*") && ruling(row) == 0;
    }

    private void header(TableRow row, List<String> keys) {
        columns = keys.stream()
                .map(key -> key.matches("(text_or_)?report") && !keys.contains("text") ? "text" : key)
                .map(key -> key.matches("owner.?s?_answer") ? "answer" : key)
                .toList();
        for (String name : COLUMNS) {
            if (!columns.contains(name) && name.matches("ruling|title|text")) {
                throw invalid(row, "the header has no column '" + name + "'", FORM);
            }
            if (columns.indexOf(name) != columns.lastIndexOf(name)) {
                throw invalid(row, "the header has the column '" + name + "' twice", "remove one");
            }
        }
        hasHeader = true;
        beforeHeader = Optional.empty();
    }

    private String cell(TableRow row, String column) {
        int index = columns.indexOf(column);
        return index >= 0 && index < row.cells().size() ? row.cell(index) : "";
    }

    private int ruling(TableRow row) {
        return switch (Cells.columnKey(cell(row, "ruling"))) {
            case "yes", "true", "accept" -> 1;
            case "no", "false", "reject" -> 2;
            default -> 0;
        };
    }

    private ExamCase parse(TableRow row) {
        if (ruling(row) == 0) {
            throw invalid(row, "the ruling is " + Cells.quote(cell(row, "ruling")), FORM);
        }
        if (row.cells().stream().skip(columns.size()).anyMatch(cell -> !cell.isEmpty())) {
            throw invalid(
                    row,
                    "the row has more than " + columns.size() + " cells",
                    "put a cell that contains the separator in quotes");
        }
        if (cases.size() == MAX_CASES || row.cells().stream().anyMatch(cell -> cell.length() > MAX_TEXT)) {
            throw invalid(
                    row,
                    "there are too many cases, or a text is too long",
                    "give at most " + MAX_CASES + " cases, and " + MAX_TEXT + " characters in a cell");
        }
        String part = Cells.columnKey(cell(row, "part"));
        String answer = cell(row, "answer");
        Optional<Path> picture = ExamCase.given(cell(row, "picture")).map(name -> picture(row, name));
        boolean proposal = part.matches("proposals?")
                || (answer.isEmpty() && picture.isEmpty() && !part.matches("(project|report)s?"));
        if (proposal && (ExamCase.given(answer).isPresent() || picture.isPresent())) {
            throw invalid(
                    row,
                    "a proposal has an answer or a picture",
                    "remove it, or put a text that contains the separator in quotes");
        }
        String title = cell(row, "title");
        String text = cell(row, "text");
        if (title.isEmpty() || (proposal && text.isEmpty())) {
            throw invalid(row, "the case has no " + (title.isEmpty() ? "title" : "text"), FORM);
        }
        String named = part.isEmpty() ? "cases" : part.replace('_', ' ');
        return proposal
                ? ExamCase.proposal(named, ruling(row), title, text)
                : ExamCase.project(named, ruling(row), title, text, answer, picture.map(ExamPicture::ofFile));
    }

    private Path picture(TableRow row, String name) {
        String folder = file.toAbsolutePath().resolveSibling("").toString();
        return PathNames.existing(folder + "/" + name)
                .or(() -> PathNames.existing(name).filter(Path::isAbsolute))
                .orElseThrow(() -> invalid(
                        row, "there is no picture " + Cells.quote(name), "name a file beside the cases, or write -"));
    }

    private UserError invalid(TableRow row, String problem, String remedy) {
        return new UserError("CASES_INVALID", file + ", line " + row.line() + ": " + problem, remedy);
    }
}
