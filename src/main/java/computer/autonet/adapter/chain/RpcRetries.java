package computer.autonet.adapter.chain;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.Response;

/**
 * CHAIN-13. Repeats a request that met a rate limit or a transient failure. Every request is safe to repeat: it reads, or sends a
 * transaction that is already signed.
 */
final class RpcRetries {
    private static final int RATE_LIMIT_RETRIES = 7;
    private static final int FAILURE_RETRIES = 3;
    private static final Duration FIRST_PAUSE = Duration.ofMillis(250);
    private static final Duration MAX_TOTAL_PAUSE = Duration.ofMinutes(1);

    private RpcRetries() {}

    static <R extends Response<?>> @Nullable R send(Request<?, R> request) throws IOException {
        Duration left = MAX_TOTAL_PAUSE;
        for (int retries = 0; ; retries++) {
            Duration pause = FIRST_PAUSE.multipliedBy(1L << retries);
            try {
                R response = request.send();
                boolean limited = response != null
                        && response.hasError()
                        && response.getError().getCode() == RpcFailures.TOO_MANY_REQUESTS;
                if (!limited || retries >= RATE_LIMIT_RETRIES || pause.compareTo(left) > 0) {
                    return response;
                }
            } catch (IOException e) {
                pause = RpcFailures.retryAfter(e).orElse(pause);
                boolean again = RpcFailures.isRateLimit(e)
                        ? retries < RATE_LIMIT_RETRIES
                        : RpcFailures.isTransient(e) && retries < FAILURE_RETRIES;
                if (!again || pause.compareTo(left) > 0) {
                    throw e;
                }
            }
            sleep(pause);
            left = left.minus(pause);
        }
    }

    private static void sleep(Duration pause) throws IOException {
        try {
            Thread.sleep(pause.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            var interrupted = new InterruptedIOException("interrupted before a retry");
            interrupted.initCause(e);
            throw interrupted;
        }
    }
}
