package computer.autonet.engine.buying;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.FramedPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.PieceMarket;
import computer.autonet.engine.batch.ProviderQuote;
import computer.autonet.engine.batch.RowComputer;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.testkit.Patience;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The function gives each row back. The clock moves only when a test moves it. */
@Timeout(60)
class RowBuyerTest {
    private static final Amount PRICE = Amount.parseTokens("0.001");
    private static final long PATIENCE = 60_000;
    private static final PieceFormat FORMAT =
            new FramedPieces(new PieceFormat.Sizes(1, 1, 100, 100, 1 << 20), PieceFormat.Unit.ROW, output -> true);
    private static final UnaryOperator<Pieces.Row> HONEST = UnaryOperator.identity();

    private final AtomicLong now = new AtomicLong(1_000_000);
    private final List<Seller> sellers = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final AtomicLong requests = new AtomicLong();
    private final SpendingLimit budget = new SpendingLimit(Amount.ofTokens(1));
    private final RowComputer computer =
            new RowComputer(1, () -> (request, units, cancelled) -> answer(request, HONEST));
    private final RowBuyer buyer = new RowBuyer(
            new Market(),
            computer,
            new BatchPolicy(
                    Amount.ZERO,
                    Optional.empty(),
                    BatchPolicy.Market.FUNCTION,
                    Optional.empty(),
                    OptionalLong.empty(),
                    false,
                    10_000,
                    0),
            budget,
            new Host(),
            new HandTimer(),
            PATIENCE);
    private volatile boolean tabClosed;

    private final class Seller {
        final Hash address = Hash.digest("seller " + sellers.size());
        final Amount price = PRICE.share(10L + sellers.size(), 10);
        final List<Integer> pieces = new CopyOnWriteArrayList<>();
        volatile CompletableFuture<?> awake = CompletableFuture.allOf();
        volatile UnaryOperator<Pieces.Row> change = HONEST;
        volatile int maxRows = Integer.MAX_VALUE;
        volatile int extraUnits;
    }

    /** Each is dearer than those before it. */
    private Seller seller() {
        var seller = new Seller();
        sellers.add(seller);
        return seller;
    }

    private static MarketModel.Output answer(Bytes request, UnaryOperator<Pieces.Row> change) {
        List<Bytes> rows = Pieces.rows(request, Pieces.MAX_ROWS);
        return new MarketModel.Output(
                Pieces.answer(rows.stream()
                        .map(row -> row.equals(PieceRows.text("bad"))
                                ? Pieces.Row.error("INPUT_INVALID")
                                : Pieces.Row.of(row))
                        .map(change)
                        .toList()),
                rows.size());
    }

    private List<String> buy(List<String> texts) {
        List<BatchRow> rows = texts.stream()
                .map(text -> new BatchRow(PieceRows.text(text), 1, 8, Bytes.EMPTY))
                .toList();
        return buyer.buy(FORMAT, rows, () -> false).stream()
                .map(row -> Pieces.Row.of(row.output()).text())
                .toList();
    }

    /** Returns once the call waits for its answer. */
    private CompletableFuture<List<String>> start(String text) {
        var result = new CompletableFuture<List<String>>();
        long before = count("wait");
        var unused = result.completeAsync(() -> buy(List.of(text)), Timer.MACHINE.blocking());
        Patience.await("the call", 10, () -> count("wait") > before);
        return result;
    }

    private long count(String event) {
        return events.stream().filter(each -> each.startsWith(event)).count();
    }

    private static List<String> texts(int count) {
        return IntStream.range(0, count).mapToObj(i -> "row " + i).toList();
    }

    @AfterEach
    void stop() {
        sellers.forEach(seller -> seller.awake.cancel(false));
        buyer.close();
        computer.close();
    }

    @Test
    void buy03RowsThatHaveToWaitShareOnePiece() {
        Seller seller = seller();
        buy(texts(1));
        var gate = new CompletableFuture<Boolean>();
        seller.awake = gate;
        var calls = texts(32).stream().map(this::start).toList();
        gate.complete(true);

        assertThat(calls.stream().flatMap(call -> call.join().stream())).isEqualTo(texts(32));
        assertThat(seller.pieces).containsExactlyInAnyOrder(1, 1, 16, 15);
        assertThat(budget.free()).isEqualTo(Amount.parseTokens("0.967"));
    }

    @Test
    void buy03ADeclinedPieceIsHalvedAndOneBadRowFailsOnlyItsCall() {
        seller().maxRows = 7;
        assertThat(buy(texts(50))).isEqualTo(texts(50));
        assertThatThrownBy(() -> buy(List.of("bad"))).hasMessageStartingWith("INPUT_INVALID");
        assertThat(buy(texts(1))).isEqualTo(texts(1));
        assertThat(count("challenge")).isZero();
    }

    @Test
    void buy04AnotherProviderTakesOverFromASilentOneWhichGetsNothingMore() {
        Seller silent = seller();
        Seller other = seller();
        buy(texts(1));
        silent.awake = new CompletableFuture<>();
        var call = start("late");
        Patience.await("the piece", 10, () -> silent.pieces.size() == 2);
        assertThat(other.pieces).isEmpty();
        now.addAndGet(SellerBook.LATE_MILLIS + 1);

        assertThat(call.join()).containsExactly("late");
        assertThat(buy(texts(3))).isEqualTo(texts(3));
        assertThat(silent.pieces).hasSize(2);
    }

    @Test
    void buy05AFalseRowIsChallengedOnceAndItsProviderIsDropped() {
        Seller liar = seller();
        seller();
        liar.change = row -> row.text().equals("row 1") ? Pieces.Row.of(PieceRows.text("lie")) : row;
        buy(texts(3));
        Patience.await("the challenge", 10, () -> count("challenge") > 0);

        assertThat(buy(texts(3))).isEqualTo(texts(3));
        assertThat(liar.pieces).hasSize(1);
        assertThat(events).containsOnlyOnce("challenge 1 OptionalInt[1]", "false " + liar.address);
    }

    @Test
    void buy05AProviderThatWasFoundFalseElsewhereGetsNothingMore() {
        Seller cheapest = seller();
        seller();
        buy(texts(1));
        events.add("false " + cheapest.address);

        assertThat(buy(texts(3))).isEqualTo(texts(3));
        assertThat(cheapest.pieces).hasSize(1);
    }

    @Test
    void buy05NeitherAFalseErrorNorAnOverchargeReachesTheCaller() {
        seller().change = row -> Pieces.Row.error("INPUT_INVALID");
        seller().extraUnits = 1;
        seller();

        assertThat(buy(texts(2))).isEqualTo(texts(2));
        Patience.await("both challenges", 10, () -> count("challenge") == 2);
        assertThat(events).contains("challenge 1 OptionalInt[0]", "challenge 2 OptionalInt.empty");
    }

    @Test
    void buy06ARowWithoutAProviderAttractsOneOrFailsAfterItsWait() {
        var hopeless = start("first");
        Patience.await("the renewal", 10, () -> count("attract") > 0);
        now.addAndGet(PATIENCE);
        assertThatThrownBy(hopeless::join).hasMessageContaining("NO_PROVIDER");

        var lucky = start("second");
        seller();
        now.addAndGet(PATIENCE / 2);
        assertThat(lucky.join()).containsExactly("second");
    }

    @Test
    void buy02ACallBeyondTheBudgetPaysNothingAndAClosedTabIsRefilled() {
        seller();
        assertThatThrownBy(() -> buy(texts(1_001))).hasMessageStartingWith("INSUFFICIENT_FUNDS");
        assertThat(requests).hasValue(0);

        tabClosed = true;
        assertThat(buy(texts(1_000))).isEqualTo(texts(1_000));
        assertThat(budget.free()).isEqualTo(Amount.ZERO);
        assertThatThrownBy(() -> buy(texts(1))).hasMessageStartingWith("INSUFFICIENT_FUNDS");
    }

    private final class Market implements PieceMarket {
        @Override
        public MarketTerms terms() {
            Hash any = Hash.digest("any");
            return MarketTerms.ofFunction(
                    SoldFunction.of(new BlobId(any), List.of()),
                    new ProcessId(Kind.COURT, any),
                    any,
                    Amount.ZERO,
                    180_000,
                    600_000);
        }

        @Override
        public Quotes quotes() {
            Amount room = Amount.ofTokens(50);
            return new Quotes(
                    sellers.stream()
                            .map(each -> new ProviderQuote(
                                    each.address, each.price, 16, room, room, Amount.ofTokens(2), false))
                            .toList(),
                    0);
        }

        @Override
        public RequestOutcome buy(Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal) {
            if (tabClosed) {
                throw new RefusedException("NO_SUCH_LOCK", "the tab is closed", "open one");
            }
            Seller seller = sellers.stream()
                    .filter(each -> each.address.equals(provider))
                    .findFirst()
                    .orElseThrow();
            if (units > seller.maxRows) {
                return new RequestOutcome.Unpaid(new RefusedException("TOO_LARGE", "too many rows", "send fewer"));
            }
            seller.pieces.add(units);
            var unused = seller.awake.join();
            long number = requests.incrementAndGet();
            int charged = units + seller.extraUnits;
            Bytes output = answer(request, seller.change).bytes();
            return new RequestOutcome.Answered(
                    new PaidAnswer(number, provider, 1, charged, price.share(charged, 1), output, Optional.empty()),
                    new MarketCommand.ChallengeAnswer(number, number, Bytes.EMPTY, 0, Optional.empty()));
        }

        @Override
        public Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes) {
            return Map.of();
        }

        @Override
        public ProcessId challenge(long request, OptionalInt row) {
            events.add("challenge " + request + " " + row);
            return terms().court();
        }

        @Override
        public boolean isSettled(long request) {
            return false;
        }

        @Override
        public void followChallenge(long request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String challengeCommand(long request) {
            return "market challenge";
        }
    }

    private final class Host implements BuyerHost {
        @Override
        public void refillTab(Amount needed) {
            tabClosed = false;
        }

        @Override
        public void attractProviders() {
            events.add("attract");
        }

        @Override
        public void received(long request) {}

        @Override
        public void foundFalse(Hash provider) {
            events.add("false " + provider);
        }

        @Override
        public boolean isFalse(Hash provider) {
            return events.contains("false " + provider);
        }

        @Override
        public void report(String line) {}
    }

    private final class HandTimer implements Timer {
        @Override
        public long millis() {
            return now.get();
        }

        @Override
        public Executor after(long millis) {
            return Timer.MACHINE.after(5);
        }

        @Override
        public Executor blocking() {
            return Timer.MACHINE.blocking();
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            return answer;
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            events.add("wait");
            return answer.join();
        }
    }
}
