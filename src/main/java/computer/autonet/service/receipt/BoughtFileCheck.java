package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Hash;
import computer.autonet.client.market.SignedAnswer;
import computer.autonet.engine.batch.PieceProof;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.service.batch.JobReplay;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/** Verifies a whole bought file (RECEIPT-08): it checks every row's proof, writes the result again from them, and compares. */
public final class BoughtFileCheck {
    /** The options that decide what the model was asked, or what its output means. */
    private static final List<String> SHOWN_OPTIONS = List.of(
            "text",
            "query",
            "prefix",
            "system",
            "template",
            "choices",
            "describe",
            "schema",
            "dimensions",
            "chat",
            "split",
            "split_tokens");

    private final BoughtFile file;
    private final Optional<ReceiptFunction> function;
    private final ReceiptFindings findings;
    private final Set<Hash> subjects;
    private final Set<Long> signedPieces = new HashSet<>();
    private long position;
    private long unsignedAnswers;
    private long unsignedErrors;
    private boolean hasErrors;

    private BoughtFileCheck(BoughtFile file, Optional<ReceiptFunction> function) {
        this.file = file;
        this.function = function;
        findings = new ReceiptFindings(file.model());
        subjects = file.model().subjects().keySet();
    }

    /** A difference is a result. Without readable proofs it throws RECEIPT_MISSING or RECEIPT_INVALID. */
    public static ReceiptVerdict of(Path out, Path data, Optional<ReceiptFunction.Recomputing> recomputing) {
        try (var file = new BoughtFile(out);
                var function = recomputing
                        .map(how -> new ReceiptFunction(file.model(), how))
                        .orElse(null);
                var folder = PrivateFolder.temporary()) {
            var check = new BoughtFileCheck(file, Optional.ofNullable(function));
            try {
                return check.run(out, data, folder.path().resolve(file.copyName()));
            } catch (BoughtFile.Mismatch e) {
                return check.findings.fails(String.valueOf(e.getMessage()));
            }
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", out, e);
        }
    }

    private ReceiptVerdict run(Path out, Path data, Path copy) throws IOException {
        JobReplay replay = file.read(data, copy, -1);
        var results = new Results();
        try {
            replay.write(results);
        } catch (NoSuchElementException | IndexOutOfBoundsException malformed) {
            return findings.fails("no result follows from " + lastRow() + ", whose output is malformed");
        }
        if (unsignedAnswers > 0) {
            return findings.fails("no provider has signed " + unsignedAnswers + " of the " + position + " rows");
        }
        if (findings.rows == 0) {
            return findings.fails("no provider has signed any row");
        }
        long difference = Files.mismatch(out, copy);
        if (difference >= 0) {
            return findings.fails(out + " differs at byte " + (difference + 1)
                    + " from the result that the input and the signed rows give");
        }
        findings.shown.add(
                "the providers' keys signed that " + findings.subject() + " gives each row's output for its input");
        findings.noteChoices(file.options());
        findings.shown.add("every byte of " + out + " follows from " + data + " and those outputs" + options());
        if (hasErrors) {
            findings.notShown.add("the wording of errors; a provider signs only their codes");
        }
        if (unsignedErrors > 0) {
            findings.notShown.add(
                    "the errors of " + Plural.count(unsignedErrors, "row") + ", which no provider signed");
        }
        findings.notShown.add("that input which the model did not read is unchanged, such as other columns");
        return findings.holds(function);
    }

    private String options() {
        ObjectNode given = MarketJson.object();
        SHOWN_OPTIONS.stream()
                .filter(key -> file.options().path(key).isValueNode()
                        || !file.options().path(key).isEmpty())
                .forEach(key -> given.set(key, file.options().get(key)));
        if (file.options().path("truncate").asBoolean()) {
            given.put("truncate", true);
        }
        if (file.model().function().generates()) {
            given.set("generation", file.options().get("generation"));
        }
        return given.isEmpty() ? "" : ", with the options " + given;
    }

    private String lastRow() {
        return "row " + (position - 1) + " of the job";
    }

    private void check(BoughtFile.Row row) {
        position++;
        hasErrors |= row.result().error().isPresent();
        if (row.proof().isEmpty()) {
            unsignedErrors += row.result().error().isPresent() ? 1 : 0;
            unsignedAnswers += row.result().error().isPresent() ? 0 : 1;
            return;
        }
        PieceProof proof = row.proof().get();
        if (signedPieces.add(row.entry().piece())) {
            findings.add(SignedAnswer.verify(proof.command())
                    .filter(signed ->
                            signed.rows().equals(AnswerRows.root(proof.tree())) && subjects.contains(proof.subject()))
                    .orElseThrow(() -> new BoughtFile.Mismatch("no valid signature covers " + lastRow())));
        }
        if (!row.fits()) {
            throw new BoughtFile.Mismatch(lastRow() + " has another input or output than its provider signed");
        }
        if (function.isPresent() && !function.get().confirms(row.leaf().orElseThrow())) {
            throw new BoughtFile.Mismatch(findings.falseRow(lastRow()));
        }
        findings.rows++;
    }

    /** Reads one row ahead, so that the job's end is checked too. */
    private final class Results implements Iterator<RowResult> {
        private Optional<BoughtFile.Row> ahead = file.next(true);

        @Override
        public boolean hasNext() {
            return ahead.isPresent();
        }

        @Override
        public RowResult next() {
            BoughtFile.Row row = ahead.orElseThrow();
            check(row);
            ahead = file.next(true);
            return row.result();
        }
    }
}
