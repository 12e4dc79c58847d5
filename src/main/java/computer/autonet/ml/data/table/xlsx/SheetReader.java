package computer.autonet.ml.data.table.xlsx;

import com.fasterxml.jackson.core.io.NumberOutput;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.table.CellType;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.RowBuilder;
import computer.autonet.ml.data.table.TableRow;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** One pass over the cells of a sheet. A formula gives the result that was saved with it. */
final class SheetReader {
    /** The size of Excel's grid. */
    private static final int MAX_ROWS = 1 << 20;

    private static final int MAX_COLUMNS = 1 << 14;
    private static final Pattern INTEGER = Pattern.compile("-?[1-9]\\d{0,19}|0");

    private static final Pattern NOT_FINITE = Pattern.compile("(?i)[-+]?inf|nan");

    private final Workbook workbook;
    private final String name;
    private final XmlPart xml;
    private final NoteTally findings;
    private final SizeBudget sheetChars;
    private final SizeBudget rowChars;
    private RowBuilder cells = new RowBuilder();
    private int row;
    private int column;

    SheetReader(Workbook workbook, XmlPart xml, NoteTally findings) throws IOException {
        this.workbook = workbook;
        this.name = workbook.file.name();
        this.xml = xml;
        this.findings = findings;
        sheetChars = workbook.file.budget();
        rowChars = new SizeBudget(
                DataLimits.MAX_ROW_CHARS,
                () -> DataLimits.exceeded(
                        name + ", row " + row, DataLimits.MAX_ROW_CHARS, "characters", "shorten the row"));
    }

    void read(Predicate<TableRow> more) {
        int passed = 0;
        while (xml.nextIn(0)) {
            if (xml.name().equals("mergeCell")
                    && !workbook.file.options().revision().has(ReaderFeature.MERGED_CELLS)) {
                findings.add("of merged cells only the first has a value", Cells.quote(xml.attribute("ref")));
            } else if (xml.name().equals("row") && xml.depth() == 3) {
                TableRow next = readRow();
                sheetChars.spend(next.cells().size());
                while (!next.cells().isEmpty() && passed < row) {
                    if (!more.test(++passed == row ? next : new TableRow(passed, List.of()))) {
                        return;
                    }
                }
            }
        }
    }

    private TableRow readRow() {
        int number = xml.integer("r", row + 1);
        if (number <= row) {
            throw XmlPart.damaged(name, "row " + number + " follows row " + row);
        }
        if (number > MAX_ROWS) {
            throw DataLimits.exceeded(name, MAX_ROWS, "rows in one sheet", "save the table as CSV or Parquet");
        }
        row = number;
        column = 0;
        cells = new RowBuilder();
        rowChars.reset();
        if (xml.flag("hidden")) {
            findings.add("hidden or filtered rows are read too", "row " + row);
        }
        for (int parent = xml.depth(); xml.nextIn(parent); ) {
            if (xml.name().equals("c")) {
                moveTo(xml.attribute("r"));
                readCell();
            }
        }
        return cells.build(row, 0);
    }

    private void moveTo(String reference) {
        int next = reference.isEmpty() ? column + 1 : 0;
        for (int i = 0; i < reference.length() && reference.charAt(i) >= 'A' && next <= MAX_COLUMNS; i++) {
            next = next * 26 + Character.toUpperCase(reference.charAt(i)) - 'A' + 1;
        }
        if (next <= column || next > MAX_COLUMNS) {
            throw XmlPart.damaged(name, "row " + row + " has a misplaced cell " + Cells.quote(reference));
        }
        column = next;
    }

    private String reference() {
        var letters = new StringBuilder();
        for (int rest = column; rest > 0; rest = (rest - 1) / 26) {
            letters.insert(0, (char) ('A' + (rest - 1) % 26));
        }
        return letters.append(row).toString();
    }

    private void readCell() {
        String type = xml.attribute("t");
        int style = xml.integer("s", 0);
        boolean formula = false;
        boolean saved = false;
        String value = "";
        for (int parent = xml.depth(); xml.nextIn(parent); ) {
            switch (xml.name()) {
                case "f" -> formula = true;
                case "v" -> {
                    value = xml.text();
                    saved = true;
                }
                case "is" -> value = xml.richText();
                default -> {}
            }
        }
        if (formula && value.isEmpty() && !(saved && type.equals("str"))) {
            missing("formulas without a saved result are read as missing (save the file in a spreadsheet program)");
        } else if (formula && value.equals("0") && workbook.isUncalculated()) {
            findings.add(
                    "formulas are read as 0, but may never have been calculated (save the file in a spreadsheet program)",
                    reference());
        }
        try {
            if (!value.isEmpty()) {
                convert(type, style, value);
            }
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw XmlPart.damaged(name, "cell " + reference() + " has the invalid value " + Cells.quote(value));
        }
    }

    private void convert(String type, int style, String value) {
        switch (type) {
            case "s" -> set(CellType.STRING, workbook.strings.get(Integer.parseInt(value.strip())));
            case "str", "inlineStr" -> set(CellType.STRING, value);
            case "b" -> set(CellType.BOOLEAN, String.valueOf(value.equals("1") || value.equalsIgnoreCase("true")));
            case "d" -> set(CellType.TIME, value.replaceFirst("T00:00:00(\\.0+)?$", ""));
            case "e" -> missing("errors such as #DIV/0! are read as missing");
            default -> convertNumber(style, value);
        }
    }

    private void convertNumber(int style, String value) {
        if (NOT_FINITE.matcher(value).matches()) {
            set(CellType.NUMBER, value);
            return;
        }
        double number = Double.parseDouble(value);
        ReaderRevision revision = workbook.file.options().revision();
        // Excel writes 0.1 as 0.10000000000000001.
        String digits = INTEGER.matcher(value).matches()
                ? value
                : Cells.spellNumber(NumberOutput.toString(number, true), revision);
        if (workbook.styles.isDuration(style, number, revision)) {
            set(CellType.DAYS, digits);
        } else {
            workbook.styles
                    .time(style, number)
                    .ifPresentOrElse(time -> set(CellType.TIME, time), () -> set(CellType.NUMBER, digits));
        }
    }

    private void missing(String finding) {
        findings.add(finding, reference());
        cells.set(column - 1, CellType.NULL, "");
    }

    private void set(CellType type, String text) {
        rowChars.spend(text.length());
        sheetChars.spend(text.length());
        if (!text.isEmpty()) {
            cells.set(column - 1, type, text);
        }
    }
}
