package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.federation.StudySettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Adds up what one member's data has spent over all its studies (FEDL-09).
 *
 * @param current the entry of the study at hand
 */
record PrivacyLedger(LedgerOptions options, Entry current, double delta) {
    /** Removing one row replaces its person, which is a removal and an addition. The cost grows with the square of their number. */
    private static final int ROW_COST_OF_PERSON = 4;

    /**
     * One run of a study.
     *
     * @param rho the study's whole budget; 0 if it has none
     * @param person the column whose values the budget protects; empty if it protects rows
     * @param aliases everything that the data has been known by, each with its kind, such as {@code cohort:icu}
     */
    record Entry(String study, String path, String content, double rho, String person, List<String> aliases) {
        Entry {
            Set<String> all = new TreeSet<>(aliases);
            all.add("content:" + content);
            if (!path.isEmpty()) {
                all.add("path:" + path);
            }
            aliases = List.copyOf(all);
        }

        /** Combines two records of one run, which may have resumed from another file. */
        Entry merge(Entry other) {
            return new Entry(
                    study,
                    path,
                    content,
                    rho,
                    person,
                    Stream.concat(aliases.stream(), other.aliases.stream()).toList());
        }
    }

    /** Identifies the data by its path, its bytes if it is a regular file, the {@code fingerprint} of its rows, and its cohort. */
    static PrivacyLedger of(LedgerOptions options, StudySettings study, Path data, Hash fingerprint) {
        List<String> aliases = new ArrayList<>(List.of("content:" + fingerprint.toHex()));
        options.cohort().ifPresent(name -> aliases.add("cohort:" + Cells.columnKey(name)));
        try {
            boolean isFile = Files.isRegularFile(data);
            var entry = new Entry(
                    study.name(),
                    isFile || Files.isDirectory(data) ? realPath(data) : "",
                    (isFile ? digest(data) : fingerprint).toHex(),
                    PrivacyBudget.of(study).map(PrivacyBudget::rho).orElse(0.0),
                    study.options().person().map(Cells::columnKey).orElse(""),
                    aliases);
            return new PrivacyLedger(options, entry, study.delta());
        } catch (IOException e) {
            throw DataException.unreadable(data.toString(), e);
        }
    }

    private static Hash digest(Path file) throws IOException {
        MessageDigest digest = Hash.sha256();
        try (InputStream in = new DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(OutputStream.nullOutputStream());
        }
        return Hash.of(digest.digest());
    }

    /** Empty for an open file that has no name, such as a frame from the Python SDK. */
    private static String realPath(Path file) throws IOException {
        try {
            return file.toRealPath().toString();
        } catch (NoSuchFileException unnamed) {
            return "";
        }
    }

    /** Before the run is known, a resumed study is recognized by its name and budget. */
    PrivacySpending spending() {
        List<Entry> before = new ArrayList<>(entries());
        before.stream()
                .filter(entry ->
                        options.mayResume() && entry.study().equals(current.study()) && entry.rho() == current.rho())
                .findFirst()
                .ifPresent(before::remove);
        return new PrivacySpending(before, current, delta, options.maxEpsilon());
    }

    /** Charges the whole budget before the run's first sum, unless it exceeds the ceiling, and merges the other ledgers. */
    void charge(Hash run) {
        var own = new LedgerFiles(options.folder());
        own.exclusively(() -> {
            Map<String, Entry> runs = allRuns();
            Entry entry = Optional.ofNullable(runs.remove(run.toHex()))
                    .map(current::merge)
                    .orElse(current);
            new PrivacySpending(linked(entry, runs.values()), entry, delta, options.maxEpsilon()).requireAllowed();
            runs.put(run.toHex(), entry);
            own.write(runs);
            new LedgerFiles(options.mirror()).write(Map.of(run.toHex(), entry));
        });
    }

    /** The studies of this data. */
    List<Entry> entries() {
        return linked(current, allRuns().values());
    }

    private Map<String, Entry> allRuns() {
        Map<String, Entry> runs = new TreeMap<>();
        Stream.concat(Stream.of(options.folder(), options.mirror()), options.others().stream())
                .distinct()
                .forEach(folder ->
                        new LedgerFiles(folder).read().forEach((run, entry) -> runs.merge(run, entry, Entry::merge)));
        return runs;
    }

    /** The entries that share an alias with {@code start}, directly or through other entries. */
    private static List<Entry> linked(Entry start, Collection<Entry> entries) {
        Set<String> known = new HashSet<>(start.aliases());
        while (true) {
            List<Entry> found = entries.stream()
                    .filter(entry -> !Collections.disjoint(known, entry.aliases()))
                    .toList();
            if (!known.addAll(
                    found.stream().flatMap(entry -> entry.aliases().stream()).toList())) {
                return found;
            }
        }
    }

    /** The guarantee of these studies together: for a person if all have the same person column, and else for a row. Infinite if one had no budget. */
    static double epsilon(List<Entry> entries, double delta) {
        if (entries.stream().anyMatch(entry -> entry.rho() == 0)) {
            return Double.POSITIVE_INFINITY;
        }
        boolean mixed = persons(entries).size() > 1;
        double rho = entries.stream()
                .mapToDouble(entry -> entry.rho() * (mixed && !entry.person().isEmpty() ? ROW_COST_OF_PERSON : 1))
                .sum();
        return entries.isEmpty() ? 0 : PrivacyAccountant.epsilon(rho, delta);
    }

    private static List<String> persons(List<Entry> entries) {
        return entries.stream().map(Entry::person).distinct().toList();
    }

    private static String unit(List<Entry> entries) {
        List<String> persons = persons(entries);
        if (persons.stream().allMatch(String::isEmpty)) {
            return "";
        }
        return persons.size() == 1
                ? ", for each " + Cells.quote(persons.get(0))
                : ", for one row only, because the studies differ in person";
    }

    static String describe(List<Entry> entries, double delta) {
        double epsilon = epsilon(entries, delta);
        String studies = entries.size() == 1 ? "1 study" : entries.size() + " studies";
        return Double.isFinite(epsilon)
                ? String.format(
                        Locale.ROOT,
                        "this data is in %s: epsilon %.2f in all, at delta %.1e%s",
                        studies,
                        epsilon,
                        delta,
                        unit(entries))
                : "this data is in " + studies + ", "
                        + entries.stream().filter(entry -> entry.rho() == 0).count()
                        + " without epsilon, so no bound holds in all";
    }
}
