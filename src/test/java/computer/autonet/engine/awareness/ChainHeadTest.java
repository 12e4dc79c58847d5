package computer.autonet.engine.awareness;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.ChainException;
import computer.autonet.port.EvmChain;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ChainHeadTest {
    /** Does not answer while its height is 0. */
    private static final class Moody implements EvmChain {
        static final long MALFORMED = -2;

        final AtomicLong height = new AtomicLong();

        @Override
        public long chainId() {
            return 31_337;
        }

        @Override
        public long height() {
            if (height.get() == MALFORMED) {
                throw new NumberFormatException("no number");
            }
            if (height.get() == 0) {
                throw new ChainException(ChainException.Reason.UNREACHABLE, "nobody is there", "start it");
            }
            return height.get();
        }

        @Override
        public void close() {
            height.set(-1);
        }
    }

    @Test
    void node12AMalformedAnswerIsToldAndTheChainIsAskedAgain() throws InterruptedException {
        var chain = new Moody();
        chain.height.set(Moody.MALFORMED);
        BlockingQueue<ChainHead.Sight> told = new LinkedBlockingQueue<>();
        try (var head = new ChainHead(() -> chain, Duration.ofMillis(5), told::add)) {
            assertThat(next(told).trouble()).contains("no number");
            chain.height.set(7);
            assertThat(next(told).block()).isEqualTo(head.sight().block()).isEqualTo(7);
        }
    }

    @Test
    void node12AChainIsToldWhenItAnswersAndWhenItStops() throws InterruptedException {
        var chain = new Moody();
        BlockingQueue<ChainHead.Sight> told = new LinkedBlockingQueue<>();
        try (var head = new ChainHead(() -> chain, Duration.ofMillis(5), told::add)) {
            assertThat(next(told).trouble())
                    .hasValueSatisfying(why -> assertThat(why).startsWith("UNREACHABLE: nobody is there; start it"));
            chain.height.set(7);
            assertThat(next(told)).isEqualTo(new ChainHead.Sight(31_337, 7, Optional.empty()));
            chain.height.set(8);
            while (head.sight().block() < 8) {
                Thread.onSpinWait();
            }
            assertThat(told).as("a new block is no news").isEmpty();
            chain.height.set(0);
            ChainHead.Sight lost = next(told);
            assertThat(lost.block()).isEqualTo(8);
            assertThat(lost.trouble()).isPresent();
        }
        assertThat(chain.height).hasValue(-1);
    }

    private static ChainHead.Sight next(BlockingQueue<ChainHead.Sight> told) throws InterruptedException {
        return told.poll(20, TimeUnit.SECONDS);
    }
}
