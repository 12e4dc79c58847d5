package computer.autonet.engine.batch;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.law.Law;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which rows a job computes, and what the cache keeps of them. The function answers "x" with "answer to x", and fails at "bad". */
class RowPlanTest {
    private static final Hash HONEST = Hash.digest("honest");
    private static final Hash LIAR = Hash.digest("liar");
    private static final RowIdentity FUNCTION = RowIdentity.of(Hash.digest("function"));

    @TempDir
    Path folder;

    private final List<String> said = new ArrayList<>();
    private long maxBytes = 1 << 30;
    private RowIdentity function = FUNCTION;
    private long requests;

    private AnswerCache cache() {
        return new AnswerCache(
                new AnswerFolder(folder.resolve("answers"), maxBytes), function, source -> true, said::add);
    }

    private static RowSpool spool(List<String> inputs) {
        var rows = new RowSpool();
        inputs.forEach(text -> rows.add(new BatchRow(PieceRows.text(text), 1, 0, Bytes.EMPTY)));
        return rows;
    }

    private static List<String> texts(RowSpool rows) {
        List<String> texts = new ArrayList<>();
        rows.forEach(row -> texts.add(Pieces.Row.of(row.input()).text()));
        return texts;
    }

    private static Pieces.Row answer(String input) {
        return input.equals("bad")
                ? Pieces.Row.error("CONTEXT_EXCEEDED")
                : Pieces.Row.of(PieceRows.text("answer to " + input));
    }

    private static String shown(RowResult result) {
        return result.error()
                .map(CodedException::code)
                .orElse(Pieces.Row.of(result.output()).text());
    }

    private static void requireAnswers(RowPlan plan, Iterator<RowResult> fresh, List<String> inputs) {
        List<String> outputs = new ArrayList<>();
        plan.results(fresh).forEachRemaining(result -> outputs.add(shown(result)));
        assertThat(outputs)
                .isEqualTo(inputs.stream()
                        .map(input -> shown(RowResult.of(answer(input))))
                        .toList());
    }

    /** Runs a job, checks its results, and returns the rows that it computed. */
    private List<String> run(Hash provider, List<String> inputs) {
        try (RowSpool rows = spool(inputs);
                AnswerCache cache = cache();
                var plan = new RowPlan(rows, cache)) {
            List<String> wanted = texts(plan.wanted());
            List<RowResult> results =
                    wanted.stream().map(RowPlanTest::answer).map(RowResult::of).toList();
            for (int from = 0; from < wanted.size(); from += 7) {
                int to = Math.min(wanted.size(), from + 7);
                cache.add(
                        new AnswerCache.Source(provider, Law.WHOLE),
                        plan.wanted(),
                        new RowRange(from, to),
                        results.subList(from, to));
            }
            requireAnswers(plan, results.iterator(), inputs);
            assertThat(plan.reused() + plan.duplicates() + wanted.size()).isEqualTo(inputs.size());
            return wanted;
        }
    }

    private List<String> run(String... inputs) {
        return run(HONEST, List.of(inputs));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve("answers"))) {
            return files.toList();
        }
    }

    @Test
    void batch12EachDistinctRowOfAnyFilesIsComputedOnce() {
        var random = new Random(1);
        Set<String> known = new HashSet<>();
        for (int job = 0; job < 20; job++) {
            List<String> inputs = random.ints(1 + random.nextInt(300), 0, 10 + 40 * job)
                    .mapToObj(Integer::toString)
                    .toList();

            assertThat(run(HONEST, inputs))
                    .as("job %d of seed 1", job)
                    .isEqualTo(inputs.stream().filter(known::add).toList());
        }
    }

    @Test
    void batch12AnErrorIsSharedWithinAJobButNotKeptAndAnotherFunctionSharesNothing() {
        assertThat(run("a", "bad", "bad", "a")).containsExactly("a", "bad");
        assertThat(run("bad", "a")).containsExactly("bad");

        function = FUNCTION.within("elsewhere");
        assertThat(run("a")).containsExactly("a");
    }

    @Test
    void batch13TheCacheShowsNeitherInputsNorAnswersAndDamageOnlyCostsRows() throws IOException {
        List<String> inputs =
                IntStream.range(0, 21).mapToObj(i -> "secret " + i).toList();
        run(HONEST, inputs);
        Path file = files().get(0);
        byte[] stored = Files.readAllBytes(file);
        assertThat(new String(stored, ISO_8859_1)).doesNotContain("secret", "answer");

        for (int at = 0; at < stored.length; at += 37) {
            byte[] damaged = at % 2 == 0 ? Arrays.copyOf(stored, at) : stored.clone();
            if (at % 2 == 1) {
                damaged[at] ^= 0x40;
            }
            for (Path other : files()) {
                Files.delete(other);
            }
            Files.write(file, damaged);
            assertThat(run(HONEST, inputs)).as("damage at %d", at).isNotEmpty();
        }
    }

    @Test
    void batch13AnswersOfRelease06AreStillReused() throws Exception {
        byte[] header = ByteBuffer.allocate(52)
                .putInt(1)
                .put(HONEST.toArray())
                .putLong(Law.WHOLE)
                .putLong(7)
                .array();
        try (RowSpool rows = spool(List.of("a"));
                AnswerCache cache = cache()) {
            AnswerKey key = cache.identity().key(rows.get(0));
            var gcm = Cipher.getInstance("AES/GCM/NoPadding");
            byte[] nonce = ByteBuffer.allocate(12).putLong(7).array();
            gcm.init(Cipher.ENCRYPT_MODE, key.secret(), new GCMParameterSpec(128, nonce));
            gcm.updateAAD(header);
            byte[] sealed = gcm.doFinal(answer("a").bytes().toArray());
            ByteBuffer block = ByteBuffer.allocate(72 + sealed.length).put(header);
            key.name().write(block);
            Files.write(
                    cache.folder().newFile(cache.identity(), 1),
                    block.putInt(sealed.length).put(sealed).array());
        }

        assertThat(run("a", "b")).containsExactly("b");
    }

    @Test
    void receipt07AnAnswerWithAProofWinsAndOneWithoutIsBoughtAgainOnlyOnRequest() {
        run("a", "b");
        Bytes proof = PieceRows.text("the proof");
        try (RowSpool rows = spool(List.of("bad", "b"));
                AnswerCache cache = cache()) {
            List<RowResult> results = texts(rows).stream()
                    .map(input -> RowResult.of(answer(input)))
                    .toList();
            cache.add(new AnswerCache.Source(HONEST, Law.WHOLE), rows, rows.all(), results, proof);
        }

        try (RowSpool rows = spool(List.of("a", "b"));
                AnswerCache cache = cache()) {
            try (var plan = new RowPlan(rows, cache)) {
                Iterator<RowResult> results = plan.results(Collections.emptyIterator());
                assertThat(results.next().place()).isEqualTo(RowResult.NO_PLACE);
                ProofPlace place = ProofPlace.of(results.next().place());
                assertThat(place.row()).as("its index counts the failed row").isOne();
                assertThat(cache.proof(place.piece())).isEqualTo(proof);
            }
            cache.requireProofs();
            try (var plan = new RowPlan(rows, cache)) {
                assertThat(texts(plan.wanted())).containsExactly("a");
            }
        }
    }

    @Test
    void batch13AnswersExpireUnlessTheyAreUsed() throws IOException {
        run("old");
        run("used");
        Instant limit = Instant.now().minus(AnswerFolder.RETENTION);
        for (Path file : files()) {
            Files.setLastModifiedTime(file, FileTime.from(limit.plusSeconds(3_600)));
        }
        run("used");
        for (Path file : files()) {
            Files.setLastModifiedTime(
                    file,
                    FileTime.from(Files.getLastModifiedTime(file).toInstant().minusSeconds(7_200)));
        }

        assertThat(run("old", "used")).containsExactly("old");
    }

    @Test
    void batch13TheFolderKeepsToItsLimitAndADisabledCacheLeavesItAlone() throws IOException {
        maxBytes = 1 << 20;
        run(
                HONEST,
                IntStream.range(0, 300).mapToObj(i -> i + "x".repeat(10_000)).toList());
        List<Path> kept = files();
        assertThat(kept.stream().mapToLong(file -> file.toFile().length()).sum())
                .isBetween(maxBytes / 4, maxBytes);

        maxBytes = 0;
        run("a");
        assertThat(run("a")).containsExactly("a");
        assertThat(files()).hasSameElementsAs(kept);
    }

    @Test
    void batch13AFolderThatCannotBeWrittenCostsOneWarning() throws IOException {
        Files.writeString(folder.resolve("answers"), "a file");

        run(HONEST, IntStream.range(0, 30).mapToObj(Integer::toString).toList());

        assertThat(said).singleElement().asString().startsWith("warning: answers are not kept");
    }

    @Test
    void batch14AProviderThatAnotherJobFindsFalseTaintsAPlanAndIsNeverReused() {
        run(LIAR, List.of("a"));
        run("b");
        try (RowSpool rows = spool(List.of("a", "b"));
                AnswerCache running = cache();
                var plan = new RowPlan(rows, running)) {
            assertThat(plan.isTainted()).isFalse();
            maxBytes = 0;
            try (AnswerCache other = cache()) {
                other.markFalse(LIAR);
            }
            assertThat(plan.isTainted()).isTrue();
        }

        maxBytes = 1 << 30;
        assertThat(run("a", "b")).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void batch14ARecomputedAnswerWinsOverOneThatEscapedASample(boolean falseFirst) {
        try (RowSpool rows = spool(List.of("a", "b"));
                AnswerCache cache = cache()) {
            for (boolean isFalse : List.of(falseFirst, !falseFirst)) {
                cache.add(
                        new AnswerCache.Source(HONEST, isFalse ? BatchPolicy.DEFAULT_CHECK : Law.WHOLE),
                        rows,
                        new RowRange(0, isFalse ? 2 : 1),
                        (isFalse ? Stream.of("false", "b") : Stream.of("a"))
                                .map(input -> RowResult.of(answer(input)))
                                .toList());
            }
        }

        assertThat(run("a", "b")).isEmpty();
    }

    private long buy(BatchJournal journal, Hash provider, RowSpool rows, RowRange range) {
        Hash salt = Hash.digest("salt " + ++requests);
        journal.addSent(new BatchJournal.Sent(salt, provider, range, 0));
        journal.addBought(
                salt,
                new PaidAnswer(requests, provider, 1, 1, Amount.ZERO, Bytes.EMPTY, Optional.empty()),
                texts(rows).subList((int) range.from(), (int) range.to()).stream()
                        .map(RowPlanTest::answer)
                        .toList());
        return requests;
    }

    @Test
    void batch14AnAnswerIsKeptOnlyOnceItsProvidersEarlierSamplesAreChecked() throws IOException {
        try (RowSpool rows = spool(List.of("a", "b", "c", "d", "e"));
                AnswerCache cache = cache();
                var journal = new BatchJournal(folder.resolve("journal"))) {
            var keeper = new AnswerKeeper(journal, rows, cache, BatchPolicy.DEFAULT_CHECK);
            var checks = new PieceChecks(1_000, 0);
            for (int row = 0; row < 5; row++) {
                Hash provider = row < 4 ? HONEST : LIAR;
                long request = buy(journal, provider, rows, new RowRange(row, row + 1));
                if (row == 2) {
                    checks.begin(request, 1);
                }
                checks.answered(provider, request, Amount.ZERO);
            }
            keeper.update(checks::isCleared);
            journal.addBanned(LIAR, 99, OptionalInt.empty());
            keeper.update(checks::isCleared);
            keeper.close();

            assertThat(run("a", "b", "c", "d", "e")).containsExactly("c", "d", "e");
        }
    }

    /** Buys {@code count} more rows, and returns those that the run planned. With enough of them, it checks the results. */
    private List<String> resume(List<String> inputs, int count) throws IOException {
        try (RowSpool rows = spool(inputs);
                AnswerCache cache = cache();
                var journal = new BatchJournal(folder.resolve("journal"));
                RowPlan plan = JournalPlan.update(rows, journal, folder.resolve("plan"), cache, false)) {
            long to = Math.min(plan.wanted().count(), journal.rows() + count);
            buy(journal, HONEST, plan.wanted(), new RowRange(journal.rows(), to));
            if (to == plan.wanted().count()) {
                requireAnswers(plan, journal.results(), inputs);
            }
            return texts(plan.wanted());
        }
    }

    @Test
    void batch07AJournalKeepsItsRowsWhateverTheCacheGainsOrLoses() throws IOException {
        List<String> inputs = List.of("a", "b", "a", "c", "d", "e", "f");
        run(LIAR, List.of("b"));
        assertThat(resume(inputs, 2)).containsExactly("a", "c", "d", "e", "f");

        run("c", "e");
        try (AnswerCache cache = cache()) {
            cache.markFalse(LIAR);
        }

        assertThat(resume(inputs, 9)).containsExactly("a", "c", "b", "d", "f");
    }

    @Test
    void batch07AJournalWithoutAPlanRefersToTheRowsThemselves() throws IOException {
        List<String> inputs = List.of("a", "a", "b", "a", "c", "b", "c");
        try (RowSpool rows = spool(inputs);
                var journal = new BatchJournal(folder.resolve("journal"))) {
            buy(journal, HONEST, rows, new RowRange(0, 3));
        }

        assertThat(resume(inputs, 9)).containsExactly("a", "a", "b", "c");
    }
}
