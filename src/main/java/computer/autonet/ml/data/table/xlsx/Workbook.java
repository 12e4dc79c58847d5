package computer.autonet.ml.data.table.xlsx;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.NoteTally;
import computer.autonet.ml.data.SizeBudget;
import computer.autonet.ml.data.ZipArchive;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.TableRow;
import computer.autonet.support.ProgressMeter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import org.apache.commons.io.FilenameUtils;
import org.jspecify.annotations.Nullable;

/** An open xlsx file: its list of sheets, and the strings and styles that they share. */
public final class Workbook implements Closeable {
    private static final int MAX_SHEETS = 1_000;
    private static final int MAX_MERGED_RANGES = 1_000_000;
    private static final int MAX_PATH_CHARS = 1_000;

    /** For the styles, the list of sheets and the links between parts, whose content stays in the heap. */
    private static final int MAX_INDEX_BYTES = 32 << 20;

    /** A sheet of cells, stored in the zip entry {@code part}. */
    public record Sheet(String name, String part, boolean visible) {}

    private record Link(String type, String part) {}

    final DataFile file;
    final DateStyles styles = new DateStyles();
    final SharedStrings strings;
    private final ZipArchive zip;
    private final SizeBudget unpacked;
    private final List<Sheet> sheets = new ArrayList<>();
    private boolean uncalculated;

    private Workbook(DataFile file) throws IOException {
        this.file = file;
        unpacked = file.budget();
        zip = new ZipArchive(file);
        strings = new SharedStrings();
    }

    public static Workbook open(DataFile file) throws IOException {
        var workbook = new Workbook(file);
        try {
            workbook.load();
            return workbook;
        } catch (IOException | RuntimeException e) {
            workbook.close();
            throw e;
        }
    }

    private void load() throws IOException {
        String main = linked(links(""), "officeDocument").orElse("xl/workbook.xml");
        Map<String, Link> links = links(main);
        if (!main.endsWith(".xml") || linked(links, "worksheet").isEmpty()) {
            throw DataException.malformed(
                    file.name() + " is an office document, but not an xlsx workbook", "save the table as xlsx or CSV");
        }
        try (XmlPart xml = part(main, MAX_INDEX_BYTES)) {
            while (xml.nextIn(0)) {
                if (xml.name().equals("sheet")) {
                    addSheet(xml, links.get(xml.attribute("id")));
                } else if (xml.name().equals("workbookPr") && xml.depth() == 2) {
                    styles.use1904(xml.flag("date1904"));
                } else if (xml.name().equals("calcPr")) {
                    uncalculated = xml.flag("fullCalcOnLoad");
                }
            }
        }
        if (linked(links, "styles").filter(part -> zip.findPart(part).isEmpty()).isPresent()) {
            file.note(file.name() + " has lost its styles, so any dates are read as numbers");
        }
        loadIfPresent(linked(links, "styles"), MAX_INDEX_BYTES, styles::load);
        loadIfPresent(linked(links, "sharedStrings"), DataLimits.MAX_BYTES, strings::load);
    }

    private void addSheet(XmlPart xml, @Nullable Link link) {
        if (sheets.size() == MAX_SHEETS) {
            throw DataLimits.exceeded(file.name(), MAX_SHEETS, "sheets", "save the table in a workbook of its own");
        }
        if (link != null && link.type.equals("worksheet")) {
            sheets.add(new Sheet(
                    xml.attribute("name"),
                    link.part,
                    !Set.of("hidden", "veryHidden").contains(xml.attribute("state"))));
        }
    }

    /** The relationships of a part, by id. */
    private Map<String, Link> links(String part) throws IOException {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        Map<String, Link> links = new LinkedHashMap<>();
        loadIfPresent(
                Optional.of(folder + "_rels/" + part.substring(folder.length()) + ".rels"), MAX_INDEX_BYTES, xml -> {
                    var kept = SizeBudget.of(
                            file.name(), DataLimits.MAX_ROW_CHARS, "characters of links", "save it as CSV");
                    while (xml.nextIn(0)) {
                        String type = xml.attribute("Type");
                        String target = xml.attribute("Target");
                        kept.spend((long) folder.length()
                                + target.length()
                                + xml.attribute("Id").length());
                        links.put(
                                xml.attribute("Id"),
                                new Link(type.substring(type.lastIndexOf('/') + 1), resolve(folder, target)));
                    }
                });
        return links;
    }

    private static String resolve(String folder, String target) {
        String path = target.startsWith("/") ? target.substring(1) : folder + target;
        return path.length() > MAX_PATH_CHARS
                ? path
                : Objects.requireNonNullElse(FilenameUtils.normalize(path, true), path);
    }

    private static Optional<String> linked(Map<String, Link> links, String type) {
        return links.values().stream()
                .filter(link -> link.type.equals(type))
                .map(Link::part)
                .findFirst();
    }

    private void loadIfPresent(Optional<String> name, long limit, Consumer<XmlPart> loader) throws IOException {
        if (name.isPresent() && zip.findPart(name.get()).isPresent()) {
            try (XmlPart xml = part(name.get(), limit)) {
                loader.accept(xml);
            }
        }
    }

    private XmlPart part(String name, long limit) throws IOException {
        ZipEntry entry =
                zip.findPart(name).orElseThrow(() -> XmlPart.damaged(file.name(), Cells.quote(name) + " is missing"));
        if (entry.getSize() > limit) {
            throw DataLimits.exceeded(
                    Cells.quote(name) + " in " + file.name(), limit, "bytes", "save the table as CSV");
        }
        var meter = ProgressMeter.start("reading " + file.name(), entry.getSize(), ProgressMeter.BYTES);
        try {
            return new XmlPart(file.name(), unpacked.meter(zip.open(entry, meter::advance)), meter);
        } catch (IOException | RuntimeException e) {
            meter.close();
            throw e;
        }
    }

    public List<Sheet> sheets() {
        return Collections.unmodifiableList(sheets);
    }

    /** The sheet with this name in any case, or else with this number from 1. */
    public Sheet sheet(String name) {
        return sheets.stream()
                .filter(sheet -> Cells.clean(sheet.name).equalsIgnoreCase(Cells.clean(name)))
                .findFirst()
                .or(() -> IntStream.range(0, sheets.size())
                        .filter(i -> name.equals(Integer.toString(i + 1)))
                        .mapToObj(sheets::get)
                        .findFirst())
                .orElseThrow(() -> new DataException(
                        Reason.OPTIONS_INVALID,
                        file.name() + " has no sheet " + Cells.quote(name),
                        "give --sheet with one of "
                                + Cells.list(sheets.stream().map(Sheet::name).toList())));
    }

    /** Whether the writer left the formulas for a spreadsheet program to calculate. */
    boolean isUncalculated() {
        return uncalculated;
    }

    /** From the top down. They are stored after the cells, so this takes a pass over the sheet. */
    public List<MergedRange> mergedRanges(Sheet sheet) throws IOException {
        List<MergedRange> ranges = new ArrayList<>();
        var count = SizeBudget.of(file.name(), MAX_MERGED_RANGES, "ranges of merged cells", "unmerge them");
        try (XmlPart xml = part(sheet.part, DataLimits.MAX_BYTES)) {
            while (xml.nextIn(0)) {
                if (xml.name().equals("mergeCell")) {
                    count.spend(1);
                    MergedRange.parse(xml.attribute("ref")).ifPresent(ranges::add);
                }
            }
        }
        ranges.sort(Comparator.comparingInt(MergedRange::top));
        return ranges;
    }

    /** Passes each row to {@code more}, until it returns false. Empty cells and rows at the end are omitted. */
    public void read(Sheet sheet, NoteTally findings, Predicate<TableRow> more) {
        try (XmlPart xml = part(sheet.part, DataLimits.MAX_BYTES)) {
            new SheetReader(this, xml, findings).read(more);
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }

    @Override
    public void close() throws IOException {
        try (zip) {
            strings.close();
        }
    }
}
