package computer.autonet.ml.data.dataset;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.data.column.CategoryHash;
import computer.autonet.ml.data.column.CellInterpreter;
import computer.autonet.ml.data.column.ClockForm;
import computer.autonet.ml.data.column.ColumnFormat;
import computer.autonet.ml.data.column.ColumnNotes;
import computer.autonet.ml.data.column.RunningNumbers;
import computer.autonet.ml.data.dataset.ParsedColumn.CellKind;
import computer.autonet.ml.data.dataset.advice.LabelAdvice;
import computer.autonet.ml.data.dataset.advice.MemberLeaks;
import computer.autonet.ml.data.dataset.encode.FormattedCells;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CategoricalColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.ClassTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumberTarget;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TableInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TargetEncoding;
import computer.autonet.ml.data.dataset.encode.RawExample;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.MemoryAllowance;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The labelled rows of a federation member's table. The members decide the columns' types together, so none is inferred here.
 *
 * @param inputs sorted by key
 * @param label numbers: the index of each row's class, or its value
 */
public record MemberTable(
        List<ParsedColumn> inputs,
        ParsedColumn label,
        String summary,
        ReaderRevision revision,
        MemberReading reading,
        Hash fingerprint) {
    /** Reads a table in which each row is a person. */
    public static MemberTable read(
            Path path, ReadOptions options, List<String> columns, TargetEncoding target, Consumer<String> notes) {
        return read(path, options, columns, target, Optional.empty(), notes);
    }

    /**
     * Reads and checks the whole table (FEDL-01).
     *
     * @param options name the ignored and the categorical columns
     * @param columns the inputs; if empty, all columns but the label, the ignored ones and row numbers
     */
    public static MemberTable read(
            Path path,
            ReadOptions options,
            List<String> columns,
            TargetEncoding target,
            Optional<String> person,
            Consumer<String> progress) {
        try (var scratch = ScratchFolder.create()) {
            var notes = new DataNotes(progress);
            DataPath data = DataPath.of(options.file(path, notes), scratch);
            if (data.hasImages()) {
                throw new DataException(
                        DataException.Reason.DATA_MISMATCH,
                        data.name() + " is not a table, but the study has a label column",
                        "give a table; a study of images has classes and no label");
            }
            List<String> expected = Stream.of(
                            List.of(target.column()),
                            columns,
                            options.categorical(),
                            person.stream().toList())
                    .flatMap(List::stream)
                    .toList();
            TableFile table = TableFile.open(options.file(data.file(), data.name(), notes), expected);
            expected.forEach(table::require);
            warnOfUnknown(table, options.ignored(), progress);
            if (table.isRowByRow() && columns.isEmpty() && !table.hasHeader()) {
                warnOfUnusual(table, progress);
            }
            List<Integer> inputs = inputs(table, person.map(options::ignoring).orElse(options), columns, target);
            return read(table, inputs, target, person, options, notes);
        }
    }

    private static void warnOfUnusual(TableFile table, Consumer<String> progress) {
        Set<String> usual = Set.copyOf(table.usualColumns());
        List<String> others =
                table.columns().stream().filter(name -> !usual.contains(name)).toList();
        if (!others.isEmpty()) {
            progress.accept("warning: " + table.name()
                    + " has no header, so its inputs are the keys that most rows have, and not " + Cells.list(others)
                    + "; epsilon does not cover this choice, so list the inputs under columns in the study file");
        }
    }

    /** A member need not have an ignored column, but a mistyped name would leave that column in the study. */
    private static void warnOfUnknown(TableFile table, List<String> ignored, Consumer<String> progress) {
        Set<String> keys = table.columns().stream().map(Cells::columnKey).collect(Collectors.toSet());
        List<String> unknown = ignored.stream()
                .filter(name -> !keys.contains(Cells.columnKey(name)))
                .toList();
        if (!unknown.isEmpty()) {
            progress.accept("warning: the study ignores " + Cells.list(unknown) + ", which " + table.name()
                    + " does not have; its columns are " + Cells.list(table.columns()));
        }
    }

    private static List<Integer> inputs(
            TableFile table, ReadOptions options, List<String> named, TargetEncoding target) {
        Set<String> excluded = Stream.concat(options.ignored().stream(), Stream.of(target.column(), ""))
                .map(Cells::columnKey)
                .collect(Collectors.toSet());
        Stream<String> candidates = named.isEmpty()
                ? (table.isRowByRow() ? table.usualColumns() : table.columns())
                        .stream().filter(name -> !RunningNumbers.isReservedName(name))
                : named.stream();
        List<Integer> inputs = candidates
                .map(Cells::columnKey)
                .filter(key -> !excluded.contains(key))
                .distinct()
                .sorted()
                .map(table::require)
                .toList();
        if (inputs.isEmpty()) {
            throw DataException.malformed(
                    table.name() + " has no column to learn from among " + Cells.list(table.columns()),
                    "check the study's columns and ignore");
        }
        return inputs;
    }

    private static MemberTable read(
            TableFile table,
            List<Integer> inputs,
            TargetEncoding target,
            Optional<String> person,
            ReadOptions options,
            DataNotes progress) {
        int labelIndex = table.require(target.column());
        List<Integer> wanted =
                Stream.concat(inputs.stream(), Stream.of(labelIndex)).toList();
        var counter = new AtomicLong();
        Predicate<TableRow> withinLimits = row -> {
            requireRoom(table, counter.incrementAndGet(), inputs.size());
            return !Cells.isMissing(row.cell(labelIndex));
        };
        Supplier<TableProfile> scan = () -> {
            counter.set(0);
            return new TableProfile(
                    table, wanted, Optional.of(new TableProfile.Labelled(labelIndex, withinLimits)), options, progress);
        };
        TableProfile whole = scan.get();
        TableProfile profile = whole.totals().leaveOut(progress) ? scan.get() : whole;
        MemoryAllowance.require(table.name(), counter.get() * wanted.size() * ParsedColumn.CELL_BYTES);
        if (!table.isRowByRow() && options.categorical().stream().noneMatch(name -> table.require(name) == 0)) {
            profile.refuseTotalRow();
        }
        var conventions = new FileConventions(profile, options, progress);

        List<CellParser> parsers = inputs.stream()
                .map(index -> new CellParser(profile, index, conventions, options))
                .toList();
        var labelNotes = new ColumnNotes(table, labelIndex);
        ToDoubleFunction<TableRow> labels = labels(profile, labelIndex, target, conventions, labelNotes);
        if (table.isRowByRow()) {
            UnusableRows.leaveOut(
                    table,
                    labels(profile, labelIndex, target, conventions, new ColumnNotes(table, labelIndex))::applyAsDouble,
                    progress);
        }
        Optional<Persons.Reader> personReader = person.map(column -> new Persons.Reader(table, column, progress));
        var label = new ParsedColumn(target.column());
        var rows = new RowCounts();
        var used = new BitSet();
        table.forEach(row -> {
            double value = labels.applyAsDouble(row);
            if (Double.isNaN(value)) {
                rows.leaveOut(row, labelIndex);
            } else {
                used.set((int) rows.total());
                rows.use();
                personReader.ifPresent(reader -> reader.add(row));
                label.add(CellKind.NUMBER, value);
                parsers.forEach(parser -> parser.add(row));
            }
        });
        labelNotes.report(progress);
        new LabelAdvice(TrainingColumn.place(table, labelIndex), progress).aboutStudy(target, label);
        if (rows.used() == 0 && !table.isRowByRow()) {
            throw DataException.malformed(
                    table.name() + " has no value in the column " + Cells.quote(target.column()), "label its rows");
        }
        List<ParsedColumn> parsed =
                parsers.stream().map(parser -> parser.finish(progress)).toList();
        Persons persons = personReader.map(Persons.Reader::finish).orElse(Persons.EACH_ROW);
        int count = persons.countAmong(label.size());
        List<String> identifiers = IntStream.range(0, inputs.size())
                .filter(i ->
                        parsers.get(i).looksLikeIdentifiers(count) || numbersRows(profile, inputs.get(i), conventions))
                .mapToObj(i -> parsed.get(i).key())
                .toList();
        new MemberLeaks(
                        parsed.stream()
                                .filter(column -> !identifiers.contains(column.key()))
                                .toList(),
                        label,
                        target instanceof ClassTarget classes ? classes.labels().size() : 0)
                .check(table, used, person)
                .forEach(caveat -> progress.accept(caveat.warning()));
        return new MemberTable(
                parsed,
                label,
                rows.summary(table),
                table.revision(),
                new MemberReading(MemberReading.keys(table), identifiers, persons),
                fingerprint(parsed, label));
    }

    private static Hash fingerprint(List<ParsedColumn> inputs, ParsedColumn label) {
        return Commitment.tagged("autonet/study-table/1")
                .withAll(inputs.stream().map(ParsedColumn::hash).toList())
                .with(label.hash())
                .hash();
    }

    /** The table with these columns missing in every row. It keeps its fingerprint. */
    public MemberTable withholding(List<String> keys) {
        List<ParsedColumn> kept = inputs.stream()
                .map(column -> keys.contains(column.key()) ? emptied(column) : column)
                .toList();
        return new MemberTable(kept, label, summary, revision, reading, fingerprint);
    }

    private static ParsedColumn emptied(ParsedColumn column) {
        var empty = new ParsedColumn(column.key());
        IntStream.range(0, column.size()).forEach(row -> empty.add(CellKind.MISSING, 0));
        return empty;
    }

    /** The encoded rows must fit one set, in which a column takes at most a number and a flag. */
    private static void requireRoom(TableFile table, long rows, int columns) {
        long limit =
                Math.min(EncodedExamples.MAX_COUNT, EncodedExamples.MAX_BYTES / (Float.BYTES * (2L * columns + 2)));
        if (rows > limit) {
            throw DataLimits.exceeded(
                    table.name(),
                    limit,
                    "rows, the limit for a member with " + columns + " columns",
                    "use a sample of the rows, or fewer columns");
        }
    }

    private static boolean numbersRows(TableProfile profile, int index, FileConventions conventions) {
        return RunningNumbers.isNamed(
                profile.table().columns().get(index),
                profile.column(index),
                conventions.mark(index).orElse(DecimalMark.POINT));
    }

    /** Gives NaN for a row without a label. */
    private static ToDoubleFunction<TableRow> labels(
            TableProfile profile, int index, TargetEncoding target, FileConventions conventions, ColumnNotes notes) {
        TableFile table = profile.table();
        if (target instanceof ClassTarget classes) {
            var format = Map.of(index, ColumnFormat.PLAIN.withDecimal(conventions.mark(index)));
            Function<TableRow, String> names =
                    new FormattedCells(table, Map.of(), format, profile.truthColumns()).labels(index, target, notes);
            Map<String, Integer> known = Preprocessing.indexOf(classes.labels());
            return row -> {
                String name = names.apply(row);
                if (!name.isEmpty() && !known.containsKey(name)) {
                    throw notes.refusal(
                            row, "is not a class of the study", "use one of " + Cells.list(classes.labels()));
                }
                return name.isEmpty() ? Double.NaN : Objects.requireNonNull(known.get(name));
            };
        }
        ColumnFormat plain = conventions.apply(index, ColumnFormat.PLAIN);
        var numbers = new CellInterpreter(
                table,
                index,
                table.isRowByRow() || profile.column(index).traits().hasDurations()
                        ? plain.withClock(conventions.clock(index))
                        : plain,
                notes,
                OptionalDouble.of(0));
        return row -> {
            try {
                return (float) numbers.read(row);
            } catch (DataException e) {
                throw new DataException(
                        e.reason(), e.problem(), e.remedy() + "; to predict classes, list them in the study file", e);
            }
        };
    }

    /** The format of a column of this kind in a joint model. It leaves the decimal mark and the order of dates to each file. */
    public static ColumnFormat format(CellKind kind, boolean optional) {
        var dates = kind == CellKind.DATE || kind == CellKind.TIME
                ? new ColumnFormat.Dates(null, false, kind == CellKind.TIME, true)
                : null;
        return new ColumnFormat(null, "", dates, List.of(), optional, false);
    }

    /** The same with what this member's revision adds: durations among numbers, and a note on times without a zone. */
    public ColumnFormat jointFormat(CellKind kind, boolean optional) {
        return jointFormat(kind, optional, revision);
    }

    public static ColumnFormat jointFormat(CellKind kind, boolean optional, ReaderRevision revision) {
        ColumnFormat format = format(kind, optional);
        if (!revision.has(ReaderFeature.CLOCK_FORMATS)) {
            return format;
        }
        return switch (kind) {
            case NUMBER -> format.withClock(ClockForm.UNSEEN);
            case TIME -> format.withClock(ClockForm.HOURS_MINUTES).withOffsets(List.of(0));
            default -> format.withOffsets(List.of(0));
        };
    }

    public int rows() {
        return label.size();
    }

    /** Encodes at least one row as {@code predict} would, except that a cell of another kind than its column is missing. */
    public EncodedExamples encode(Preprocessing preprocessing, int[] rows) {
        TableInput input = preprocessing.input().tablePart().orElseThrow();
        Map<String, ParsedColumn> byKey = inputs.stream().collect(Collectors.toMap(ParsedColumn::key, each -> each));
        List<BiConsumer<Integer, ByteBuffer>> writers = new ArrayList<>();
        for (NumericColumn column : input.numeric()) {
            ParsedColumn cells = Objects.requireNonNull(byKey.get(column.column()));
            CellKind kind = Optional.ofNullable(
                            preprocessing.format(column.column()).dates())
                    .map(dates -> dates.timeOnly() ? CellKind.TIME : CellKind.DATE)
                    .orElse(CellKind.NUMBER);
            writers.add((row, out) -> column.encode(cells.value(row, kind), out));
        }
        for (CategoricalColumn column : input.categorical()) {
            ParsedColumn cells = Objects.requireNonNull(byKey.get(column.column()));
            int other = column.categories().size();
            int[] codes = new int[CategoryHash.BUCKETS];
            Arrays.fill(codes, other);
            for (int code = 0; code < other; code++) {
                codes[CategoryHash.bucketNamed(column.categories().get(code))] = code;
            }
            writers.add((row, out) -> out.putInt(
                    cells.kind(row) == CellKind.WORD ? codes[(int) cells.value(row, CellKind.WORD)] : other));
        }
        ExampleSchema.Features shape = input.schema();
        var set = EncodedExamples.builder(preprocessing.schema());
        ByteBuffer record = ByteBuffer.allocate(
                Float.BYTES * (1 + shape.numeric() + shape.categories().size()));
        for (int row : rows) {
            record.clear().putFloat(target(preprocessing.target(), label.value(row, CellKind.NUMBER)));
            writers.forEach(writer -> writer.accept(row, record));
            RawExample.append(record.array(), shape, set);
        }
        return set.build();
    }

    /** A class's index, or a standardized number. The bound keeps the squared error of any outlier finite. */
    public static float target(TargetEncoding target, double label) {
        return (float)
                (target instanceof NumberTarget number
                        ? Math.max(-1e6, Math.min(1e6, (label - number.mean()) / number.scale()))
                        : label);
    }
}
