package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.CodedException;
import computer.autonet.port.file.FileFormat;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Verifies one receipt (RECEIPT-02 to RECEIPT-04). It needs a network only to download the model for recomputing. */
public final class ReceiptCheck {
    /** A piece's largest request and answer, as bytes and in readable form. */
    private static final long MAX_BYTES = 256 << 20;

    private final RowReceipt receipt;
    private final ReceiptFindings findings;

    private ReceiptCheck(RowReceipt receipt) {
        this.receipt = receipt;
        findings = new ReceiptFindings(receipt.model());
    }

    /** Whether it is a receipt or a bought file, as far as {@code verify} knows: neither a folder nor the archive of a model. */
    public static boolean appliesTo(Path path) {
        return Files.isRegularFile(path) && !FileFormat.of(path).equals(Optional.of(FileFormat.ZIP));
    }

    /** A false receipt is a result. A file that is no receipt throws RECEIPT_INVALID. */
    public static ReceiptVerdict of(Path file, Optional<ReceiptFunction.Recomputing> recomputing) {
        JsonNode json;
        try {
            json = RowReceipt.tree(TextFile.readJson(file, MAX_BYTES, "a receipt"));
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", file, e);
        }
        var check = new ReceiptCheck(RowReceipt.parse(json));
        Optional<String> problem = check.receipt.problem(json);
        if (problem.isPresent()) {
            return check.findings.fails(problem.get());
        }
        if (recomputing.isEmpty()) {
            return check.run(Optional.empty());
        }
        try (var function = new ReceiptFunction(check.receipt.model(), recomputing.get())) {
            return check.run(Optional.of(function));
        }
    }

    private ReceiptVerdict run(Optional<ReceiptFunction> function) {
        for (SignedRow row : receipt.answers()) {
            findings.add(row.signed().orElseThrow());
            findings.rows++;
            if (function.isPresent() && !function.get().confirms(row.leaf())) {
                return findings.fails(findings.falseRow("this input"));
            }
        }
        findings.shown.add(
                "the provider's key signed that " + findings.subject() + " gives each answer's output for its input");
        findings.noteChoices(receipt.claims().path(RowReceipt.OPTIONS));
        if (receipt.claims().has(RowReceipt.ROW)) {
            findings.notShown.add("the row's number, which is the buyer's claim");
        }
        return checkClaims(function).map(findings::fails).orElseGet(() -> findings.holds(function));
    }

    private Optional<String> checkClaims(Optional<ReceiptFunction> function) {
        JsonNode claims = receipt.claims();
        boolean hasSource = claims.has(RowReceipt.SOURCE);
        boolean hasResult = claims.has(RowReceipt.RESULT);
        if (!hasSource && !hasResult) {
            return Optional.empty();
        }
        if (RowDerivation.needsNoFiles(receipt) && hasSource) {
            return Optional.of("it has a source, although this model's input is signed as it is");
        }
        if (function.isEmpty() && !RowDerivation.needsNoFiles(receipt)) {
            note(false, hasSource, hasResult);
            return Optional.empty();
        }
        RowDerivation derived;
        try {
            derived = RowDerivation.of(
                    receipt, function.map(ReceiptFunction::files).orElse(Map.of()));
        } catch (CodedException e) {
            if (e.code().equals("FILE_NOT_WRITTEN")) {
                throw e;
            }
            return Optional.of("its source and options do not suit the signed rows (" + e.problem() + ")");
        } catch (NoSuchElementException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
            return Optional.of("no result follows from the signed output, which is malformed");
        }
        if (!derived.sourceFits()) {
            return Optional.of("/source does not give the signed input");
        }
        note(true, hasSource, hasResult);
        if (!hasResult) {
            return Optional.empty();
        }
        return derived.result()
                .map(cells -> RowReceipt.difference(claims.get(RowReceipt.RESULT), cells))
                .orElse(Optional.of(""))
                .map(place -> "/result" + place + " does not follow from the signed output");
    }

    private void note(boolean checked, boolean hasSource, boolean hasResult) {
        if (hasSource && checked) {
            findings.shown.add("the source gives the signed input");
            findings.notShown.add("what encoding drops from the source, such as case or the end of a long text");
        } else if (hasSource) {
            findings.unchecked.add("that the source is what the signed token ids or numbers encode");
        }
        if (hasResult && checked) {
            findings.shown.add("the result follows from the signed output, with the receipt's options");
        } else if (hasResult) {
            findings.unchecked.add("the result, whose class names and values need the model's files");
        }
    }
}
