package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The buyer with its threads and its journal, at a market that answers at once. Its clock stands still . */
@Timeout(120)
class PieceBuyerTest {
    private static final Hash FIRST = Hash.digest("first");
    private static final Hash SECOND = Hash.digest("second");
    private static final Amount AMPLE = Amount.ofTokens(10_000);
    private static final MarketModel ECHO = mapping(row -> switch (Pieces.Row.of(row)
            .text()) {
        case "bad" -> Pieces.Row.error("CONTEXT_EXCEEDED");
        case "declined" -> throw new MarketModel.InvalidRequestException("INPUT_INVALID", "it overflows", "scale it");
        default -> Pieces.Row.of(row);
    });
    private static final MarketModel LIE = mapping(row -> Pieces.Row.of(Bytes.EMPTY));

    /** Like a language model with packed weights, it reaches the true answer only if it is given that as the claim. */
    private static final MarketModel ONE_PASS = new MarketModel() {
        @Override
        public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
            throw new AssertionError("a check must pass on the claimed answer");
        }

        @Override
        public Output recompute(Bytes request, int maxUnits, Bytes claimed, BooleanSupplier cancelled) {
            Output truth = ECHO.answer(request, maxUnits, cancelled);
            return truth.bytes().equals(claimed) ? truth : new Output(Bytes.EMPTY, 1);
        }

        @Override
        public boolean checksInOnePass() {
            return true;
        }
    };

    @TempDir
    Path folder;

    private final Map<Hash, MarketModel> providers = new LinkedHashMap<>(Map.of(FIRST, ECHO));
    private final FakeMarket market = new FakeMarket();
    private final List<String> said = new ArrayList<>();
    private PieceFormat format = format(2, PieceFormat.Unit.ROW);
    private MarketModel checker = ECHO;
    private LongSupplier clock = () -> 0;
    private JobSupervisor supervisor = JobSupervisor.NONE;
    private int rowUnits = 1;
    private long seed = 1;
    private boolean keepGoing;
    private boolean checkGiven = true;
    private long share = BatchPolicy.DEFAULT_CHECK;

    private final class FakeMarket implements PieceMarket {
        final Map<Hash, RequestOutcome> log = new HashMap<>();
        final List<Long> challenged = new CopyOnWriteArrayList<>();
        final List<OptionalInt> challengedRows = new CopyOnWriteArrayList<>();
        Amount maxPiece = AMPLE.share(1_000, 1);
        final List<Long> followed = new CopyOnWriteArrayList<>();
        boolean feesAreCovered = true;
        long requests;
        long paid;
        long lostRequest;
        boolean lostArrives;
        volatile boolean courtIsDown;
        Set<Hash> convicted = Set.of();
        int busySellers;
        int fullUploads;

        @Override
        public MarketTerms terms() {
            return new MarketTerms(
                    new ProcessId(Kind.PROJECT, FIRST),
                    new ProcessId(Kind.COURT, FIRST),
                    0,
                    FIRST,
                    Optional.empty(),
                    Amount.ZERO,
                    180_000,
                    600_000,
                    Optional.empty(),
                    false,
                    List.of(),
                    Optional.empty());
        }

        @Override
        public PieceMarket.Quotes quotes() {
            return new PieceMarket.Quotes(
                    providers.keySet().stream()
                            .map(address -> new ProviderQuote(
                                    address,
                                    Amount.ofTokens(1),
                                    2,
                                    AMPLE,
                                    AMPLE,
                                    maxPiece,
                                    convicted.contains(address)))
                            .toList(),
                    0,
                    busySellers);
        }

        @Override
        public synchronized RequestOutcome buy(
                Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal) {
            long number = ++requests;
            Hash salt = Hash.digest("salt " + number);
            journal.accept(salt);
            if (fullUploads-- > 0) {
                return new RequestOutcome.Unpaid(new RefusedException("DISK_FULL", "the disk is nearly full", "wait"));
            }
            if (number != lostRequest || lostArrives) {
                log.put(salt, outcome(number, provider, request, units));
            }
            if (number == lostRequest) {
                throw new IllegalStateException("killed");
            }
            return Tables.at(log, salt);
        }

        private RequestOutcome outcome(long number, Hash provider, Bytes request, int units) {
            var challenge = new MarketCommand.ChallengeAnswer(number, 0, Bytes.EMPTY, 0, Optional.empty());
            try {
                MarketModel.Output output = Tables.at(providers, provider).answer(request, units, () -> false);
                paid += output.units();
                Amount cost = Amount.ofTokens(output.units());
                return output.bytes().isEmpty()
                        ? new RequestOutcome.Unreadable(cost, challenge)
                        : new RequestOutcome.Answered(
                                new PaidAnswer(
                                        number, provider, 1, output.units(), cost, output.bytes(), Optional.empty()),
                                challenge);
            } catch (MarketModel.InvalidRequestException e) {
                return new RequestOutcome.Unpaid(new RefusedException(e.code(), e.problem(), e.remedy()));
            }
        }

        @Override
        public synchronized Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes) {
            Map<Hash, Supplier<RequestOutcome>> found = new HashMap<>();
            log.forEach((salt, outcome) -> found.put(salt, () -> outcome));
            return found;
        }

        @Override
        public ProcessId challenge(long request, OptionalInt row) {
            if (courtIsDown) {
                throw new IllegalStateException("killed");
            }
            if (!feesAreCovered) {
                throw new RefusedException("INSUFFICIENT_FUNDS", "no fees", "pay in");
            }
            challenged.add(request);
            challengedRows.add(row);
            return terms().court();
        }

        @Override
        public boolean isSettled(long request) {
            return false;
        }

        @Override
        public void followChallenge(long request) {
            followed.add(request);
        }

        @Override
        public String challengeCommand(long request) {
            return "challenge " + request;
        }
    }

    private static MarketModel mapping(Function<Bytes, Pieces.Row> function) {
        return (request, units, cancelled) -> new MarketModel.Output(
                Pieces.answer(Pieces.rows(request, Pieces.MAX_ROWS).stream()
                        .map(function)
                        .toList()),
                units);
    }

    private static PieceFormat format(int rows, PieceFormat.Unit unit) {
        return new FramedPieces(new PieceFormat.Sizes(rows, 1, rows, 1_000, 100_000), unit, output -> true);
    }

    private static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    /** The outputs, or the codes of the errors. */
    private List<String> buy(List<String> inputs, Amount budget) throws IOException {
        try (var rows = new RowSpool();
                var journal = new BatchJournal(folder.resolve("journal"));
                var local = new LocalPieces(rows, format, () -> checker)) {
            inputs.forEach(text -> rows.add(new BatchRow(PieceRows.text(text), rowUnits, 0, Bytes.EMPTY)));
            var policy = new BatchPolicy(
                    budget,
                    Optional.empty(),
                    BatchPolicy.Market.PROJECT,
                    Optional.empty(),
                    checkGiven ? OptionalLong.of(share) : OptionalLong.empty(),
                    keepGoing,
                    10_000,
                    0);
            var buyer = new PieceBuyer(
                    new PieceBuyer.Job(rows, format, local, journal, policy, clock, said::add),
                    market,
                    new Random(seed++));
            buyer.supervise(supervisor);
            buyer.run(() -> {});
            List<String> outputs = new ArrayList<>();
            journal.results()
                    .forEachRemaining(result -> outputs.add(result.error()
                            .map(CodedException::code)
                            .orElse(Pieces.Row.of(result.output()).text())));
            return outputs;
        }
    }

    @Test
    void batch06AProviderThatFalsifiesHalfOf400PiecesIsChallengedAndLosesAllOfThem() throws IOException {
        providers.put(
                FIRST,
                (request, units, cancelled) ->
                        (market.requests % 2 == 1 ? ECHO : LIE).answer(request, units, cancelled));

        assertThatThrownBy(() -> buy(numbers(800), AMPLE)).hasMessageContainingAll("ANSWER_FALSE", "challenged");
        assertThat(market.challenged).isNotEmpty().allMatch(request -> request % 2 == 0);

        long wasted = market.paid;
        providers.put(SECOND, ECHO);
        assertThat(buy(numbers(800), AMPLE)).isEqualTo(numbers(800));
        assertThat(market.paid - wasted).isEqualTo(800);
    }

    @Test
    void buy05AJobAvoidsItsSupervisorsFalseProvidersAndTellsItItsOwn() throws IOException {
        Set<Hash> known = new HashSet<>(Set.of(FIRST));
        supervisor = new JobSupervisor() {
            @Override
            public void foundFalse(Hash provider) {
                known.add(provider);
            }

            @Override
            public boolean isFalse(Hash provider) {
                return known.contains(provider);
            }
        };
        assertThatThrownBy(() -> buy(numbers(2), AMPLE)).hasMessageStartingWith("NO_PROVIDER");
        assertThat(market.paid).isZero();

        providers.put(SECOND, LIE);
        assertThatThrownBy(() -> buy(numbers(2), AMPLE)).hasMessageContaining("ANSWER_FALSE");
        assertThat(known).containsExactlyInAnyOrder(FIRST, SECOND);
    }

    @Test
    void blob21AJobNamesAFullDiskAndWaitsForItButNotForEver() throws IOException {
        var millis = new AtomicLong();
        clock = () -> millis.addAndGet(market.fullUploads > 100 ? 100_000 : 1_000);
        market.fullUploads = 1_000;
        assertThatThrownBy(() -> buy(numbers(4), AMPLE)).hasMessageStartingWith("DISK_FULL");

        said.clear();
        market.fullUploads = 3;
        assertThat(buy(numbers(4), AMPLE)).isEqualTo(numbers(4));
        assertThat(market.paid).isEqualTo(4);
        assertThat(said).singleElement().asString().contains("waiting for disk space", "the disk is nearly full");
    }

    @Test
    void batch02AConvictedProviderGetsNoRowsEvenIfItIsAlone() throws IOException {
        market.convicted = Set.of(FIRST);
        assertThatThrownBy(() -> buy(numbers(2), AMPLE))
                .hasMessageContainingAll("NO_PROVIDER", "convicted", "--provider");
        assertThat(market.paid).isZero();

        said.clear();
        providers.put(FIRST, LIE);
        providers.put(SECOND, ECHO);
        assertThat(buy(numbers(20), AMPLE)).isEqualTo(numbers(20));
        assertThat(said).singleElement().asString().contains(FIRST.brief(), "gets no rows");
    }

    /** Buys for each number an answer that {@code choice} gives, and returns the answers in the file's order. */
    private List<String> choose(int count, IntFunction<String> choice, boolean sampled, Amount budget)
            throws IOException {
        checker = mapping(row -> Pieces.Row.of(PieceRows.text("{\"text\":\""
                + choice.apply(Integer.parseInt(Pieces.Row.of(row).text())) + "\"}")));
        providers.put(FIRST, checker);
        try (var rows = new RowSpool();
                var journal = new BatchJournal(folder.resolve("journal"));
                var cache = new AnswerCache(
                        new AnswerFolder(folder, 0), RowIdentity.of(FIRST), source -> true, said::add)) {
            numbers(count).forEach(text -> rows.add(new BatchRow(PieceRows.text(text), 1, 0, Bytes.EMPTY)));
            try (RowPlan plan = JournalPlan.update(rows, journal, folder.resolve("plan"), cache, sampled);
                    var local = new LocalPieces(plan.wanted(), format, () -> checker)) {
                var policy = new BatchPolicy(
                        budget,
                        Optional.empty(),
                        BatchPolicy.Market.PROJECT,
                        Optional.empty(),
                        OptionalLong.empty(),
                        false,
                        10_000,
                        0);
                var buyer = new PieceBuyer(
                        new PieceBuyer.Job(plan.wanted(), format, local, journal, policy, () -> 0, said::add),
                        market,
                        new Random(1));
                plan.sample()
                        .ifPresent(sample -> buyer.startWith(
                                sample,
                                output -> MarketJson.read(output).path("text").asText()));
                buyer.run(() -> {});
                List<String> answers = new ArrayList<>();
                plan.results(journal.results())
                        .forEachRemaining(result -> answers.add(
                                MarketJson.read(result.output()).path("text").asText()));
                return answers;
            }
        }
    }

    @Test
    void batch16AJobStopsAfterASampleWithOneAnswerAndContinuesWithoutPayingForItAgain() throws IOException {
        for (int run = 0; run < 2; run++) {
            assertThatThrownBy(() -> choose(400, row -> "A", true, AMPLE))
                    .hasMessageContainingAll("SAME_ANSWER", "'A'", "--allow-same-answer");
            assertThat(market.paid).isEqualTo(EarlySample.SIZE);
        }

        assertThat(choose(400, row -> "A", false, AMPLE)).hasSize(400).containsOnly("A");
        assertThat(market.paid).isEqualTo(400);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void batch16ASortedOrAlternatingFileIsBoughtWholeAndKeepsItsOrder(boolean sorted) throws IOException {
        IntFunction<String> choice = row -> (sorted ? row < 380 : row % 2 == 0) ? "A" : "B";

        assertThat(choose(400, choice, true, AMPLE))
                .isEqualTo(IntStream.range(0, 400).mapToObj(choice).toList());
        assertThat(market.paid).isEqualTo(400);
    }

    @Test
    void batch16AJobThatBeganWithoutASampleContinuesWithoutOne() throws IOException {
        assertThatThrownBy(() -> choose(400, row -> "A", false, Amount.ofTokens(20)))
                .hasMessageContaining("20 of 400");

        assertThat(choose(400, row -> "A", true, AMPLE)).hasSize(400);
        assertThat(market.paid).isEqualTo(400);
    }

    @Test
    void batch06WithoutAGivenShareAProjectsMarketAlsoChallenges() throws IOException {
        checkGiven = false;
        providers.put(SECOND, LIE);

        assertThat(buy(numbers(20), AMPLE)).isEqualTo(numbers(20));
        assertThat(market.challenged).isNotEmpty();
    }

    @Test
    void batch02AJobWithoutProvidersNamesTheBusySellers() {
        providers.clear();
        market.busySellers = 3;

        assertThatThrownBy(() -> buy(numbers(2), AMPLE))
                .hasMessageContainingAll("NO_PROVIDER", "3 sellers are busy with other jobs", "retry later");
    }

    private SampleBound bound() throws IOException {
        try (var journal = new BatchJournal(folder.resolve("journal"))) {
            return SampleBound.of(journal, journal.kept());
        }
    }

    @ParameterizedTest
    @CsvSource({"200,200", "2000,300", "9000,300"})
    void batch05Batch19TheSampleHas300RowsOrAllOfATinyJob(int rows, int sampled) throws IOException {
        format = format(100, PieceFormat.Unit.ROW);

        assertThat(buy(numbers(rows), AMPLE)).isEqualTo(numbers(rows));
        assertThat(bound().sampled()).isBetween((long) sampled, sampled + 40L);
        assertThat(bound().maxFalseShare()).isLessThanOrEqualTo(0.01);
    }

    @Test
    void batch05AGivenShareReplacesTheFixedSample() throws IOException {
        format = format(100, PieceFormat.Unit.ROW);
        share = Law.WHOLE / 100;

        buy(numbers(9_000), AMPLE);

        assertThat(bound().sampled()).isBetween(60L, 120L);
    }

    @Test
    void batch07AContinuedJobCompletesItsSampleAndRecomputesNoRowTwice() throws IOException {
        format = format(100, PieceFormat.Unit.ROW);
        List<Bytes> recomputed = new CopyOnWriteArrayList<>();
        checker = mapping(row -> {
            recomputed.add(row);
            return Pieces.Row.of(row);
        });
        assertThatThrownBy(() -> buy(numbers(4_000), Amount.ofTokens(2_000))).hasMessageContaining("2000 of 4000");
        assertThat(bound().sampled()).isBetween(150L, 200L);

        buy(numbers(4_000), AMPLE);

        assertThat(bound().sampled()).isGreaterThanOrEqualTo(300);
        assertThat(recomputed).doesNotHaveDuplicates().hasSizeLessThan(400);
    }

    @Test
    void batch06OneFalseRowOfEachPieceIsChallengedOnceAndAsThatRow() throws IOException {
        format = format(10, PieceFormat.Unit.ROW);
        providers.put(
                SECOND, mapping(row -> Pieces.Row.of(Pieces.Row.of(row).text().endsWith("7") ? Bytes.EMPTY : row)));

        assertThat(buy(numbers(2_000), AMPLE)).isEqualTo(numbers(2_000));
        assertThat(market.challengedRows).containsExactly(OptionalInt.of(7));
    }

    @Test
    void batch06AMalformedRowInASoundFrameIsChallengedAsThatRow() throws IOException {
        format =
                new FramedPieces(format(10, PieceFormat.Unit.ROW).sizes(), PieceFormat.Unit.ROW, row -> !row.isEmpty());
        providers.put(
                SECOND, mapping(row -> Pieces.Row.of(Pieces.Row.of(row).text().endsWith("7") ? Bytes.EMPTY : row)));

        assertThat(buy(numbers(20), AMPLE)).isEqualTo(numbers(20));
        assertThat(market.challengedRows).containsExactly(OptionalInt.of(7));
    }

    @Test
    void market22ARowThatCostsAQuarterOfASlashIsAlwaysRecomputed() throws IOException {
        format = format(10, PieceFormat.Unit.TOKEN);
        rowUnits = 100;
        share = 2;
        market.maxPiece = Amount.ofTokens(1_000);
        // The results state their tokens, and one of them is dear.
        List<String> inputs = IntStream.range(0, 500)
                .mapToObj(row ->
                        "{\"text\":\"\",\"prompt_tokens\":1,\"completion_tokens\":" + (row == 345 ? 999 : 0) + "}")
                .toList();
        List<Bytes> recomputed = new CopyOnWriteArrayList<>();
        checker = mapping(row -> {
            recomputed.add(row);
            return Pieces.Row.of(row);
        });
        providers.put(FIRST, (request, units, cancelled) -> {
            Bytes answer = ECHO.answer(request, units, cancelled).bytes();
            return new MarketModel.Output(answer, 10);
        });

        assertThat(buy(inputs, AMPLE)).isEqualTo(inputs);
        assertThat(recomputed).contains(PieceRows.text(inputs.get(345))).hasSizeLessThan(10);
    }

    @Test
    void batch06AProgramsProviderThatOverchargesAfterItsFirstPieceIsChallengedWithAPiece() {
        format = format(10, PieceFormat.Unit.GAS);
        rowUnits = 2;
        market.maxPiece = Amount.ofTokens(100);
        checker = (request, units, cancelled) -> ECHO.answer(request, units / 2, cancelled);
        providers.put(
                FIRST,
                (request, units, cancelled) ->
                        (market.requests == 1 ? checker : ECHO).answer(request, units, cancelled));

        assertThatThrownBy(() -> buy(numbers(2_000), AMPLE)).hasMessageContainingAll("ANSWER_FALSE", "20 units for 10");
        assertThat(market.challengedRows).containsExactly(OptionalInt.empty());
    }

    static Stream<MarketModel> cheats() {
        return Stream.of(
                LIE,
                mapping(row -> Pieces.Row.error("INPUT_INVALID")),
                (request, units, cancelled) -> new MarketModel.Output(Bytes.EMPTY, units),
                (request, units, cancelled) -> new MarketModel.Output(request, units),
                (request, units, cancelled) -> ECHO.answer(request, units + 1, cancelled));
    }

    @ParameterizedTest
    @MethodSource("cheats")
    void batch06OthersFinishAfterAFalseUnreadableMalformedOrOverchargedFirstPiece(MarketModel cheat)
            throws IOException {
        providers.put(SECOND, cheat);

        assertThat(buy(numbers(20), AMPLE)).isEqualTo(numbers(20));
        assertThat(market.challenged).isNotEmpty();
    }

    @ParameterizedTest
    @MethodSource("cheats")
    void llama22AOnePassCheckChallengesOnlyTheFalseProvider(MarketModel cheat) throws IOException {
        checker = ONE_PASS;
        share = Law.WHOLE;
        List<Long> falsified = new CopyOnWriteArrayList<>();
        providers.put(SECOND, (request, units, cancelled) -> {
            falsified.add(market.requests);
            return cheat.answer(request, units, cancelled);
        });

        assertThat(buy(numbers(20), AMPLE)).isEqualTo(numbers(20));
        assertThat(market.challenged).isNotEmpty().isSubsetOf(falsified);
    }

    @Test
    void llama22AOnePassCheckConfirmsErrorsDeclinesAndTheAnswersOfAKilledRun() throws IOException {
        checker = ONE_PASS;
        keepGoing = true;
        share = 0;
        market.lostRequest = 2;
        market.lostArrives = true;
        List<String> inputs = List.of("a", "bad", "c", "d", "e", "f", "declined", "h");
        assertThatThrownBy(() -> buy(inputs, AMPLE)).hasMessage("killed");

        share = Law.WHOLE;
        assertThat(buy(inputs, AMPLE))
                .containsExactly("a", "CONTEXT_EXCEEDED", "c", "d", "e", "f", "INPUT_INVALID", "h");
        assertThat(market.paid).isEqualTo(7);
        assertThat(market.challenged).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void batch07AKillAroundARequestAndATornRecordCostNothing(boolean arrives) throws IOException {
        providers.put(SECOND, ECHO);
        market.lostRequest = 7;
        market.lostArrives = arrives;
        assertThatThrownBy(() -> buy(numbers(40), AMPLE)).hasMessage("killed");
        Files.write(folder.resolve("journal"), new byte[] {0, 0, 0, 2, 1, 2, 3, 4, 5, 6}, StandardOpenOption.APPEND);

        assertThat(buy(numbers(40), AMPLE)).isEqualTo(numbers(40));
        assertThat(market.paid).isEqualTo(40);
    }

    @Test
    void batch07AnInterruptedChallengeIsFiledByTheNextRun() throws IOException {
        providers.put(FIRST, LIE);
        market.courtIsDown = true;
        assertThatThrownBy(() -> buy(numbers(2), AMPLE)).hasMessage("killed");

        market.courtIsDown = false;
        providers.put(SECOND, ECHO);
        assertThat(buy(numbers(2), AMPLE)).isEqualTo(numbers(2));
        assertThat(market.challenged).containsExactly(1L);
        assertThat(market.challengedRows).singleElement().matches(OptionalInt::isPresent);
    }

    @Test
    void batch07TheNextRunShowsJurorsTheEvidenceOfAFiledChallenge() throws IOException {
        providers.put(FIRST, LIE);
        assertThatThrownBy(() -> buy(numbers(2), AMPLE)).hasMessageContaining("challenged in");
        assertThat(market.followed).isEmpty();

        providers.put(SECOND, ECHO);
        buy(numbers(2), AMPLE);
        assertThat(market.followed).containsExactly(1L).isEqualTo(market.challenged);
    }

    @Test
    void batch06ABuyerWithoutTheFeesIsToldToChallengeOnlyTheFalseRow() {
        share = Law.WHOLE;
        market.feesAreCovered = false;
        providers.put(
                FIRST, mapping(row -> Pieces.Row.of(Pieces.Row.of(row).text().equals("1") ? Bytes.EMPTY : row)));

        assertThatThrownBy(() -> buy(numbers(2), AMPLE)).hasMessageEndingWith("challenge 1 --row 1");
    }

    @Test
    void batch07ASpentBudgetKeepsWhatItBought() throws IOException {
        assertThatThrownBy(() -> buy(numbers(20), Amount.ofTokens(13)))
                .hasMessageContainingAll("INSUFFICIENT_FUNDS", "13 of 20");

        assertThat(buy(numbers(20), Amount.ofTokens(7))).isEqualTo(numbers(20));
        assertThat(market.paid).isEqualTo(20);
    }

    @Test
    void batch07ALargerShareAlsoCoversTheAnswersOfAnEarlierRun() throws IOException {
        providers.put(FIRST, LIE);
        share = 0;
        assertThat(buy(numbers(4), AMPLE)).containsOnly("");

        share = Law.WHOLE;
        providers.put(SECOND, ECHO);
        assertThat(buy(numbers(4), AMPLE)).isEqualTo(numbers(4));
    }

    @ParameterizedTest
    @CsvSource({"bad,CONTEXT_EXCEEDED,6", "declined,INPUT_INVALID,5"})
    void aBadRowEndsTheJobUntilItKeepsGoing(String row, String code, long paid) throws IOException {
        List<String> inputs = List.of("a", "b", "c", row, "e", "f");
        assertThatThrownBy(() -> buy(inputs, AMPLE)).hasMessageStartingWith(code + ": input 3");

        keepGoing = true;
        assertThat(buy(inputs, AMPLE)).containsExactly("a", "b", "c", code, "e", "f");
        assertThat(market.paid).isEqualTo(paid);
        assertThat(market.challenged).isEmpty();
    }
}
