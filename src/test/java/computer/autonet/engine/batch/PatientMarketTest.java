package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PatientMarketTest {
    private static final Hash SALT = Hash.digest("salt");
    private static final long SLOT = 17;
    private static final RequestOutcome LOGGED =
            new RequestOutcome.Unpaid(new RefusedException("TIMEOUT", "declined", "retry"));

    private final List<String> said = new ArrayList<>();
    private final PatientMarket market = new PatientMarket(new Flaky(), new SkippingTimer(), said::add);
    private long now;
    private long downUntil;
    private int sent;
    private boolean arrives;

    private RequestOutcome buy() {
        return market.buy(SALT, Amount.ofTokens(1), Bytes.EMPTY, 1, hash -> {});
    }

    @Test
    void market32AJobWaitsForARestartAndSaysSoOnce() {
        market.quotes();
        downUntil = 45_000;
        assertThat(market.quotes().nextSlot()).isEqualTo(SLOT);
        assertThat(said)
                .containsExactly(
                        "the gateway does not answer; waiting for up to 10 minutes", "the gateway answers again");
    }

    @Test
    void market32ARequestWhoseReceiptWasLostIsFoundAndNotSentAgain() {
        market.quotes();
        arrives = true;
        downUntil = 45_000;
        assertThat(buy()).isSameAs(LOGGED);
        assertThat(sent).isEqualTo(1);
    }

    @Test
    void market32RequestsThatNeverArriveAreFreeAndEndTheJobInTime() {
        market.quotes();
        assertThat(((RequestOutcome.Unpaid) buy()).reason().is(Code.EXPIRED)).isTrue();
        now += PatientMarket.PATIENCE.toMillis();
        assertThatThrownBy(this::buy).isInstanceOf(UnreachableException.class);
    }

    @Test
    void market32WaitingEndsAfterTenMinutesOrWithTheJob() {
        market.quotes();
        downUntil = Long.MAX_VALUE;
        assertThatThrownBy(market::quotes).isInstanceOf(UnreachableException.class);
        market.close();
        assertThatThrownBy(market::quotes).isInstanceOf(UnreachableException.class);
        assertThat(now).isEqualTo(PatientMarket.PATIENCE.toMillis());
    }

    /** Loses the receipt of every purchase. */
    private final class Flaky implements PieceMarket {
        private <T> T ifUp(T answer) {
            if (now < downUntil) {
                throw new UnreachableException("no answer", null);
            }
            return answer;
        }

        @Override
        public Quotes quotes() {
            return ifUp(new Quotes(List.of(), SLOT));
        }

        @Override
        public RequestOutcome buy(Hash provider, Amount price, Bytes request, int units, Consumer<Hash> journal) {
            journal.accept(SALT);
            sent++;
            throw new UnreachableException("no receipt", null);
        }

        @Override
        public Map<Hash, Supplier<RequestOutcome>> recover(long fromSlot, Set<Hash> saltHashes) {
            return ifUp(
                    arrives && fromSlot == SLOT && saltHashes.contains(SALT) ? Map.of(SALT, () -> LOGGED) : Map.of());
        }

        @Override
        public MarketTerms terms() {
            throw new UnsupportedOperationException();
        }

        @Override
        public ProcessId challenge(long request, OptionalInt row) {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean isSettled(long request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void followChallenge(long request) {
            throw new UnsupportedOperationException();
        }

        @Override
        public String challengeCommand(long request) {
            throw new UnsupportedOperationException();
        }
    }

    private final class SkippingTimer implements Timer {
        @Override
        public long millis() {
            return now;
        }

        @Override
        public Executor after(long millis) {
            now += millis;
            return Runnable::run;
        }

        @Override
        public <T> CompletableFuture<T> within(long millis, CompletableFuture<T> answer) {
            return answer;
        }

        @Override
        public <T> T await(CompletableFuture<T> answer) {
            return answer.join();
        }
    }
}
