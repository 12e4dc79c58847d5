package computer.autonet.ml.federation;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.Persons;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One member's part in a study: it reads the member's data, and trains the joint model from secure sums alone. */
public final class FederatedLearner implements AutoCloseable {
    private static final int HELD_OUT_ONE_IN = 10;
    private static final String WARNING = "warning: ";

    private final StudySettings study;
    private final Optional<PrivacyBudget> budget;
    private final DataImporter importer;
    private final StudyRows rows;
    private final Persons persons;
    private final Set<String> warnings;
    private final Hash fingerprint;
    private final PrivacyLedger ledger;

    private FederatedLearner(
            StudySettings study,
            DataImporter importer,
            StudyRows rows,
            Set<String> warnings,
            Path data,
            LedgerOptions ledger) {
        this.study = study;
        this.budget = PrivacyBudget.of(study);
        this.importer = importer;
        this.rows = rows;
        this.persons = rows.reading().persons();
        this.warnings = warnings;
        this.fingerprint = rows.fingerprint();
        // Unrelated files without a usable row have equal fingerprints.
        Hash content = rows.count() == 0 ? Hash.digest(data.toAbsolutePath().toString()) : fingerprint;
        this.ledger = PrivacyLedger.of(ledger, study, data, content);
    }

    /**
     * Checks the settings and all the data, and fetches any pretrained model. Nothing is shared yet.
     *
     * @param reading how this member's file is written; options that name columns are refused
     * @param ledger the folder of this user's privacy ledger
     * @param lines gets notes and progress
     * @throws DataException with the cause and the remedy
     */
    public static FederatedLearner open(
            StudySettings study, Path data, ReadOptions reading, Path ledger, int threads, Consumer<String> lines) {
        return open(study, data, reading, LedgerOptions.in(ledger), threads, lines);
    }

    /** The same, with the member's own rules for its ledger. */
    public static FederatedLearner open(
            StudySettings study,
            Path data,
            ReadOptions reading,
            LedgerOptions ledger,
            int threads,
            Consumer<String> lines) {
        StudyChecks.check(study, reading);
        ReadOptions options = StudyRowsOpener.options(
                study, reading.atMost(StudyPolicy.of(study).reader()));
        Set<String> warnings = new LinkedHashSet<>();
        Consumer<String> recorded = lines.andThen(line -> {
            if (line.startsWith(WARNING)) {
                warnings.add(line.substring(WARNING.length()));
            }
        });
        var importer = new DataImporter(options, recorded);
        try {
            StudyRows rows =
                    new StudyRowsOpener(study, data, importer, ledger.mayResume(), threads, recorded).open(options);
            if (rows.count() == 0) {
                recorded.accept(WARNING + "no row is usable, so you add only noise; stopping would tell the others");
            }
            return new FederatedLearner(study, importer, rows, warnings, data, ledger);
        } catch (RuntimeException e) {
            importer.close();
            throw e;
        }
    }

    /** The keys of the input columns, and the hash of any pretrained model. All members must have the same list. */
    public List<String> columns() {
        return rows.columns();
    }

    /** Identifies the data as it was read. A run must not resume with another. */
    public Hash fingerprint() {
        return persons.extend(fingerprint);
    }

    /** The number of labelled rows, images or text examples. */
    public int rows() {
        return rows.count();
    }

    /** The columns that are used and left out, and what each sum discloses. */
    public StudyPreview preview() {
        return new StudyDisclosure(study, rows).preview();
    }

    /** Throws DATASET_TOO_LARGE if a sum would be longer than {@code maxLength}, as far as that is known before the first. */
    public void requireFits(int maxLength) {
        if (rows.longestSum() > maxLength) {
            throw BudgetedSums.tooLong(rows.longestSum(), maxLength);
        }
    }

    public PrivacySpending spending() {
        return ledger.spending();
    }

    /** A bound on the bytes that this member uploads. Only trees, whose many sums can exhaust a quota, have one. */
    public Optional<Long> maxUpload(SecureSums.Quorum quorum) {
        return study.trainsTrees() && rows instanceof TableRows table
                ? Optional.of(table.trees().maxValues() * Long.BYTES * (quorum.members() - quorum.threshold() + 1))
                : Optional.empty();
    }

    /** Lines that say what will leave this machine, what is guaranteed, and what this data has spent before. */
    public List<String> disclosure(SecureSums.Quorum quorum) {
        List<String> lines = new ArrayList<>();
        lines.add("shares     encrypted parts of sums: the row count, " + rows.shared() + " and held-out scores");
        lines.add("keeps      every row; categories are counted by hash, so members can test a guessed value");
        guarantee(quorum).forEach(line -> lines.add("privacy    " + line));
        lines.addAll(spending().lines());
        double expected =
                (double) quorum.members() * persons.countAmong(rows.count()) * (HELD_OUT_ONE_IN - 1) / HELD_OUT_ONE_IN;
        noiseWarning(expected, quorum)
                .ifPresent(warning ->
                        lines.add("warning    if the other members have as many rows as this one, " + warning));
        return lines;
    }

    private List<String> guarantee(SecureSums.Quorum quorum) {
        return new StudyDisclosure(study, rows).guarantee(quorum);
    }

    private Optional<String> noiseWarning(double trainingRows, SecureSums.Quorum quorum) {
        return budget.map(known -> rows.rowsNeeded(known, quorum))
                .filter(needed -> trainingRows < needed)
                .map(needed -> String.format(
                        Locale.ROOT,
                        "this epsilon leaves little but noise: it needs about %,.0f training rows in all; add rows, or raise epsilon",
                        needed));
    }

    /** Runs all sums of the study, after charging it to the ledger. */
    public StudyResult run(SecureSums sums) throws InterruptedException {
        return run(sums, new SecureRandom());
    }

    StudyResult run(SecureSums sums, SecureRandom noise) throws InterruptedException {
        requireFits(sums.maxLength());
        Bytes secret = Bytes.of(sums.localSecret());
        // A member that lost its work folder may resume with other data, which must not replace the first data's entry.
        Hash run = Commitment.tagged("autonet/privacy-ledger/1")
                .with(secret)
                .with(sums.runId())
                .with(fingerprint)
                .hash();
        ledger.charge(run);
        List<PrivacyLedger.Entry> studies = ledger.entries();
        boolean evaluates = study.options().evaluate().isPresent();
        Map<Boolean, List<Integer>> split = IntStream.range(0, rows.count())
                .boxed()
                .collect(Collectors.partitioningBy(row -> evaluates || isHeldOut(secret, persons.firstRow(row))));
        int[] training = indices(split, false);
        int[] heldOut = indices(split, true);

        var budgeted = new BudgetedSums(sums, budget, noise, persons);
        StudyRows.Fitted joint = rows.fit(budgeted, training, heldOut);
        List<RowScore> scores = heldOut.length == 0 ? List.of() : joint.scores().apply(heldOut);
        Optional<Diagnostics> diagnostics =
                Diagnostics.of(Preprocessing.from(joint.model().preprocessing()).target(), budget.isPresent());
        Optional<JointFindings> findings = diagnostics.isPresent()
                        && StudyPolicy.of(study).reportsDetails()
                ? diagnostics
                        .get()
                        .sum(budgeted, evaluates ? Stage.EVALUATION_DIAGNOSTICS : Stage.DIAGNOSTICS, heldOut, scores)
                : Optional.empty();
        var score = JointScore.sum(
                budgeted,
                evaluates ? Stage.EVALUATION_METRICS : Stage.METRICS,
                joint.model().manifest().schema(),
                heldOut,
                scores);
        var shared = new StudyReport(
                study,
                sums.quorum(),
                joint,
                score,
                findings,
                budgeted.attendance(),
                guarantee(sums.quorum()),
                noiseWarning(joint.rows(), sums.quorum()));
        return new StudyResult(
                shared, new LocalBaseline(rows, training, heldOut, scores), List.copyOf(warnings), studies);
    }

    /** FEDL-08: an independent, secret coin for each person, so that no person's side depends on the others. */
    private static boolean isHeldOut(Bytes secret, int row) {
        Hash coin = Commitment.tagged("autonet/study-split/1")
                .with(secret)
                .with(row)
                .hash();
        return Long.remainderUnsigned(ByteBuffer.wrap(coin.toArray()).getLong(), HELD_OUT_ONE_IN) == 0;
    }

    private static int[] indices(Map<Boolean, List<Integer>> split, boolean heldOut) {
        return split.getOrDefault(heldOut, List.of()).stream()
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** Deletes temporary files. A result stays usable. */
    @Override
    public void close() {
        importer.close();
    }
}
