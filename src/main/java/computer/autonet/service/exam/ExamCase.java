package computer.autonet.service.exam;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.port.file.UnusableFileException;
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
 * @param picture the resource that the reporter shows
 */
record ExamCase(String part, int ruling, String title, Judge.Brief brief, Optional<String> picture) {
    static final String PICTURES = "pictures";

    private static final String CASES = "cases.tsv";
    private static final String NONE = "-";
    private static final int PROPOSAL_COLUMNS = 4;
    private static final List<String> RULINGS = List.of("yes", "no");
    private static final Identity OWNER = new Identity(Hash.digest("owner"));
    private static final Hash REPORTER = Hash.digest("reporter");
    private static final Amount PAY = Amount.ofTokens(50);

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
        int ruling = RULINGS.indexOf(cells[1]) + 1;
        if (cells.length == PROPOSAL_COLUMNS) {
            return new ExamCase(cells[0], ruling, cells[2], proposal(cells[2], cells[3]), Optional.empty());
        }
        Optional<String> picture = Optional.of(cells[5]).filter(name -> !name.equals(NONE));
        return new ExamCase(
                cells[0], ruling, cells[2], project(cells[2], cells[3], cells[4], picture.isPresent()), picture);
    }

    private static Judge.Brief proposal(String title, String text) {
        var payment = new Measure.Pay(Asset.ATN, List.of(new Payment(OWNER.address(), PAY)));
        String motion = MotionText.of(List.of(new Alternative("", List.of(payment))), text, KnownVersions.latest());
        return new Judge.Brief(
                ConstitutionalText.question(Genesis.PRINCIPLES), title + "\n\n" + motion, List.of(), RULINGS);
    }

    /** All projects have the same terms, so only the name and the evidence tell them apart. */
    private static Judge.Brief project(String name, String report, String answer, boolean hasPicture) {
        Hash id = Hash.digest(name);
        var recipe = new Recipe("mlp", 8, 8, 2, 1, 100, 32, 1_000, 10, Optional.empty());
        var terms = new ProjectTerms(
                name, recipe, new BlobId(id), 5, PAY, 3, 3, 1, List.of(), 3, PhaseTimes.each(60_000), false);
        List<String> evidence = new ArrayList<>(List.of(REPORTER.brief() + ": " + report));
        if (hasPicture) {
            evidence.add("(image 1)");
        }
        List<Integer> authors = new ArrayList<>(Collections.nCopies(evidence.size(), 0));
        if (!answer.equals(NONE)) {
            evidence.add(OWNER.address().brief() + ": " + answer);
            authors.add(1);
        }
        return new Judge.Brief(
                ReportTrial.question(Genesis.PRINCIPLES),
                ReportTrial.facts(new ProcessId(Kind.PROJECT, id), terms, OWNER, REPORTER),
                evidence,
                RULINGS,
                authors);
    }

    List<EvidenceImage> images() {
        try {
            return picture.isEmpty()
                    ? List.of()
                    : List.of(EvidenceImage.decode(picture.get(), resource(picture.get())));
        } catch (UnusableFileException e) {
            throw new IllegalStateException("a picture of the exam is damaged", e);
        }
    }

    private static byte[] resource(String name) {
        try (InputStream in = Objects.requireNonNull(ExamCase.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
