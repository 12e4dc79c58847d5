package computer.autonet.adapter.llm;

import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.time.Duration;
import java.time.InstantSource;

/** The daily token budget for an endpoint, needed because the parties control how much a judge must read. */
final class DailyTokens {
    private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();

    /** Of English text; a tokenizer of the model's own is not at hand. */
    private static final int CHARACTERS = 4;

    /** Reserved for one image, until the endpoint has counted. */
    private static final int IMAGE_TOKENS = 1_500;

    private final long most;
    private final InstantSource clock;
    private long day;
    private long used;

    DailyTokens(long most, InstantSource clock) {
        this.most = most;
        this.clock = clock;
    }

    private static long about(String request) {
        return ImageParts.abridged(request).length() / CHARACTERS + 1L + IMAGE_TOKENS * ImageParts.count(request);
    }

    private void resetOnNewDay() {
        long today = clock.millis() / DAY_MILLIS;
        if (today != day) {
            day = today;
            used = 0;
        }
    }

    /** Takes what a question will cost. */
    synchronized void reserve(String request) {
        resetOnNewDay();
        if (about(request) > most - used) {
            throw new JudgeException(
                    Reason.TOO_EXPENSIVE,
                    "a question of about " + about(request) + " tokens, with " + (most - used) + " of " + most
                            + " left today",
                    "allow more with --tokens-per-day, or let others judge");
        }
        used += about(request);
    }

    /** Nobody has answered: whoever asks an endpoint that is down again and again has spent nothing when it is back. */
    synchronized void unspent(String request) {
        used = Math.max(0, used - about(request));
    }

    /** @param counted by the endpoint; 0 if it does not count */
    synchronized void spent(String request, long counted) {
        if (counted > 0) {
            used += counted - about(request);
        }
    }
}
