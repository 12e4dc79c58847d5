package computer.autonet.service.receipt;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.CodedException;
import computer.autonet.ml.model.bert.TinyHeads;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every release verifies these files of format 1 (RECEIPT-09). Never record them again. */
class RecordedReceiptsTest {
    private static final Path RECORDED = Path.of("src/test/resources/receipts/1");

    @TempDir
    Path folder;

    private static Path receipt(String out) {
        return RECORDED.resolve(out + ".receipt.json");
    }

    private static Path input(String out) {
        return RECORDED.resolve(out + ".input.csv");
    }

    private Path copy(String out) throws IOException {
        Files.copy(RECORDED.resolve(out + ".receipts"), folder.resolve(out + ".receipts"));
        return Files.copy(RECORDED.resolve(out), folder.resolve(out));
    }

    private ReceiptVerdict check(String text) throws IOException {
        return ReceiptCheck.of(Files.writeString(folder.resolve("changed.json"), text, ISO_8859_1), Optional.empty());
    }

    private static boolean passes(Supplier<ReceiptVerdict> check) {
        try {
            return check.get().problem().isEmpty();
        } catch (CodedException refused) {
            return false;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"vectors.npy", "short.csv", "classes.parquet", "sampled.jsonl", "schema.csv"})
    void receipt09RecordedFilesStillHoldAndGiveTheSameReceipt(String out) throws IOException {
        assertThat(ReceiptCheck.of(receipt(out), Optional.empty()).problem()).isEmpty();
        ReceiptVerdict whole = BoughtFileCheck.of(RECORDED.resolve(out), input(out), Optional.empty());
        assertThat(whole.problem()).isEmpty();
        assertThat(whole.rows()).isEqualTo(3);
        assertThat(ReceiptCutter.cut(RECORDED.resolve(out), input(out), 2)).isEqualTo(Files.readString(receipt(out)));
    }

    @ParameterizedTest
    @CsvSource({"documents.parquet, documents.parquet.input", "cells.jsonl, cells.jsonl.input.csv"})
    void receipt09RecordedDocumentsAndCellsStillGiveTheSamePassages(String out, String data) throws IOException {
        assertThat(BoughtFileCheck.of(RECORDED.resolve(out), RECORDED.resolve(data), Optional.empty())
                        .problem())
                .isEmpty();
        assertThat(ReceiptCutter.cut(RECORDED.resolve(out), RECORDED.resolve(data), 2))
                .isEqualTo(Files.readString(receipt(out)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void receipt02AReceiptThatWindowsHasSavedAgainHolds(String charset) throws IOException {
        String text = "\ufeff" + Files.readString(receipt("schema.csv")).replace("\n", "\r\n");
        Path saved = Files.writeString(folder.resolve("saved.json"), text, Charset.forName(charset));

        assertThat(ReceiptCheck.of(saved, Optional.empty()).problem()).isEmpty();
    }

    /** Changes every byte, and in Base64 every seventh. The buyer's own claims are left out. */
    @ParameterizedTest
    @ValueSource(strings = {"short.csv", "classes.parquet", "sampled.jsonl", "schema.csv"})
    void receipt02NoChangedByteOfAReceiptPasses(String out) throws IOException {
        var json = (ObjectNode) RowReceipt.tree(Files.readString(receipt(out)));
        json.remove(json.has("source") ? List.of("row", "source", "options", "result") : List.of("row"));
        byte[] bytes = JsonMappers.JSON.writeValueAsBytes(json);
        String text = new String(bytes, ISO_8859_1);
        assertThat(check(text).problem()).isEmpty();
        int options = text.indexOf("\"options\"");
        int result = text.indexOf("\"result\"");
        int message = text.indexOf("\"message\"");
        Path changed = folder.resolve("changed.json");
        for (int at = 0; at < bytes.length; at += at > message && at < bytes.length - 20 ? 7 : 1) {
            bytes[at] ^= 1;
            Files.write(changed, bytes);
            bytes[at] ^= 1;
            if (at < options || at >= result) {
                assertThat(passes(() -> ReceiptCheck.of(changed, Optional.empty())))
                        .as("the last byte of %s", text.substring(Math.max(0, at - 60), at + 1))
                        .isFalse();
            }
        }
    }

    @Test
    void receipt03WhatNeedsTheModelsFilesIsReportedAsUncheckedAndFoundByRecomputing() throws IOException {
        var how = Optional.of(new ReceiptFunction.Recomputing(
                Optional.of(TinyHeads.classifier(folder.resolve("model"))), 1, line -> {}));
        assertThat(ReceiptCheck.of(receipt("classes.parquet"), how).unchecked()).isEmpty();
        for (String[] place : new String[][] {{"source", "text"}, {"result", "class"}}) {
            var json = (ObjectNode) RowReceipt.tree(Files.readString(receipt("classes.parquet")));
            json.withObjectProperty(place[0]).put(place[1], "good");
            Path changed = Files.writeString(folder.resolve("changed.json"), json.toString());

            assertThat(ReceiptCheck.of(changed, Optional.empty()).unchecked())
                    .anyMatch(line -> line.contains(place[0]));
            assertThat(ReceiptCheck.of(changed, how).problem().orElseThrow()).startsWith("/" + place[0]);
        }
        assertThatThrownBy(() -> ReceiptCheck.of(receipt("short.csv"), how)).hasMessageStartingWith("MODEL_MISMATCH");
    }

    @ParameterizedTest
    @ValueSource(strings = {"vectors.npy", "short.csv", "classes.parquet", "sampled.jsonl", "schema.csv"})
    void receipt08AChangedResultOrInputFailsTheWholeFile(String name) throws IOException {
        Path out = copy(name);
        String table = Files.readString(input(name));
        for (String other : List.of(
                table.replace("good good", "good bad"), table + "1,a,bad\n", table.replace("9,good,bad good\n", ""))) {
            Path changed = Files.writeString(folder.resolve("input.csv"), other);
            assertThat(BoughtFileCheck.of(out, changed, Optional.empty()).problem())
                    .isPresent();
        }
        byte[] bytes = Files.readAllBytes(out);
        for (int at = bytes.length - 1; at >= 0; at -= bytes.length / 6) {
            bytes[at] ^= 1;
            Files.write(out, bytes);
            bytes[at] ^= 1;
            assertThat(BoughtFileCheck.of(out, input(name), Optional.empty()).problem())
                    .isPresent();
        }
        assertThatThrownBy(() -> ReceiptCutter.cut(out, input(name), 0)).hasMessageStartingWith("RECEIPT_MISMATCH");
    }

    @Test
    void receipt08AVerdictShowsTheSettingsWithWhichTheModelWasAsked() {
        assertThat(BoughtFileCheck.of(RECORDED.resolve("sampled.jsonl"), input("sampled.jsonl"), Optional.empty())
                        .shown())
                .anyMatch(line -> line.contains("\"temperature\":0.7") && line.contains("logit_bias"));
    }

    @Test
    void receipt05DamagedProofsAreRefusedWithACode() throws IOException {
        Path out = copy("short.csv");
        Path beside = FileReceipts.beside(out);
        byte[] bytes = Files.readAllBytes(beside);
        // The end has the rows, and then the checksum, which verifying does not need.
        for (int at = bytes.length - 13; at > bytes.length - 400; at -= 5) {
            bytes[at] ^= 0x40;
            Files.write(beside, bytes);
            bytes[at] ^= 0x40;
            assertThat(passes(() -> BoughtFileCheck.of(out, input("short.csv"), Optional.empty())))
                    .as("byte %d", at)
                    .isFalse();
        }
        Files.write(beside, Arrays.copyOf(bytes, bytes.length / 2));
        assertThatThrownBy(() -> BoughtFileCheck.of(out, input("short.csv"), Optional.empty()))
                .hasMessageContainingAll("RECEIPT_INVALID", "cut off");
    }
}
