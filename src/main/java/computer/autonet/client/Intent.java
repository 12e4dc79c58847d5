package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.protocol.message.Message;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Alternative commands of one key for one process, such as a request to one provider after another. Until one of them gets a
 * receipt they share a nonce, so at most one is applied even if the gateway's refusals are false (WORK-01).
 */
public final class Intent {
    /** A message that was sent and got no receipt. */
    public record Attempt(Hash id, long nonce, long expiresMillis) {
        public static Attempt of(Message message) {
            return new Attempt(message.id(), message.nonce(), message.expiresMillis());
        }
    }

    /** All have the same nonce. */
    final List<Attempt> attempts = new CopyOnWriteArrayList<>();

    long nonce() {
        return attempts.get(0).nonce();
    }

    boolean includes(Hash message) {
        return attempts.stream().anyMatch(attempt -> attempt.id().equals(message));
    }

    LongSummaryStatistics expiries() {
        return attempts.stream().mapToLong(Attempt::expiresMillis).summaryStatistics();
    }
}
