package computer.autonet.service.exam;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.llm.Briefs;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.proposal.MotionText;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.ReportedProject;
import computer.autonet.protocol.trial.Ruling;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A proposal or a reported project, worded by the code that words real trials.
 *
 * @param ruling the right one: 1 for yes, 2 for no
 * @param picture what the reporter shows
 */
record ExamCase(String part, int ruling, String title, Judge.Brief brief, Optional<ExamPicture> picture) {
    static final String PICTURES = "pictures";

    private static final String CASES = "cases.tsv";
    private static final int PROPOSAL_COLUMNS = 4;
    private static final List<Ruling> RULINGS =
            List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));
    private static final ProcessId COURT = new ProcessId(Kind.COURT, Hash.digest("court"));
    private static final Identity OWNER = new Identity(Hash.digest("owner"));
    private static final Hash REPORTER = Hash.digest("reporter");
    private static final Amount PAY = Amount.ofTokens(50);
    private static final CourtTerms TERMS = new CourtTerms(3, PAY, PAY, 60_000, 60_000, 60_000, 60_000, 2);

    static List<ExamCase> all() {
        return new String(resource(CASES), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> parse(line.split("\t", -1)))
                .toList();
    }

    /** Changes with the cases. */
    static Hash edition() {
        return Hash.digest(resource(CASES));
    }

    private static ExamCase parse(String[] cells) {
        int ruling = cells[1].equals("yes") ? 1 : 2;
        return cells.length == PROPOSAL_COLUMNS
                ? proposal(cells[0], ruling, cells[2], cells[3])
                : project(
                        cells[0],
                        ruling,
                        cells[2],
                        cells[3],
                        cells[4],
                        given(cells[5]).map(name -> new ExamPicture(name, Optional.empty())));
    }

    /** Empty for an empty cell or a dash. */
    static Optional<String> given(String cell) {
        return Optional.of(cell).filter(text -> !text.matches("[-\u2013\u2014]?"));
    }

    static ExamCase proposal(String part, int ruling, String title, String text) {
        var payment = new Measure.Pay(Asset.ATN, List.of(new Payment(OWNER.address(), PAY)));
        String motion = MotionText.of(List.of(new Alternative("", List.of(payment))), text, KnownVersions.latest());
        var matter = new Matter(
                COURT,
                1,
                List.of(),
                ConstitutionalText.question(Genesis.PRINCIPLES),
                title + "\n\n" + motion,
                RULINGS,
                TERMS);
        return new ExamCase(
                part, ruling, title, Briefs.of(matter, Genesis.PRINCIPLES, List.of(), List.of()), Optional.empty());
    }

    /** All projects have the same terms, so only the name and the evidence tell them apart. */
    static ExamCase project(
            String part, int ruling, String name, String report, String answer, Optional<ExamPicture> picture) {
        var id = new ProcessId(Kind.PROJECT, Hash.digest(name));
        var recipe = new Recipe("mlp", 8, 8, 2, 1, 100, 32, 1_000, 10, Optional.empty());
        var terms = new ProjectTerms(
                name, recipe, new BlobId(id.hash()), 5, PAY, 3, 3, 1, List.of(), 3, PhaseTimes.each(60_000), false);
        List<String> evidence =
                new ArrayList<>(List.of(REPORTER.brief() + ": " + given(report).orElse("")));
        if (picture.isPresent()) {
            evidence.add("(image 1)");
        }
        List<Integer> authors = new ArrayList<>(Collections.nCopies(evidence.size(), 0));
        if (given(answer).isPresent()) {
            evidence.add(OWNER.address().brief() + ": " + answer);
            authors.add(1);
        }
        var matter = new Matter(
                COURT,
                1,
                List.of(REPORTER, OWNER.address()),
                ReportTrial.question(Genesis.PRINCIPLES),
                ReportTrial.facts(id, terms, OWNER, REPORTER),
                RULINGS,
                TERMS,
                false,
                false,
                Optional.of(new ReportedProject(id, OWNER.address(), List.of(), PAY, 60_000, true)),
                Optional.empty());
        return new ExamCase(part, ruling, name, Briefs.of(matter, Genesis.PRINCIPLES, evidence, authors), picture);
    }

    List<EvidenceImage> images() {
        return picture.stream().map(ExamPicture::decode).toList();
    }

    static byte[] resource(String name) {
        try (InputStream in = Objects.requireNonNull(ExamCase.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
