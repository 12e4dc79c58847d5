package computer.autonet.adapter.llm;

import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Gives a reason a limited time, and then asks for one token, because a judge that is late loses its bond (TRIAL-11). */
record TimelyReasons(Duration limit) {
    /** A long prompt is sent twice (TRIAL-09). */
    static TimelyReasons of(ChatEndpoint endpoint) {
        return new TimelyReasons(endpoint.patience().multipliedBy(2));
    }

    /** Leaves two thirds of a trial's remaining time to the other method and to other trials. */
    TimelyReasons within(Duration left) {
        return new TimelyReasons(Duration.ofMillis(Math.min(Math.max(0, left.toMillis() / 3), limit.toMillis())));
    }

    /** Whether a deadline allows less than the endpoint's patience does. */
    boolean isShortAt(ChatEndpoint endpoint) {
        return limit.toMillis() < of(endpoint).limit().toMillis();
    }

    /** What to tell the operator when {@code oneToken} has answered. */
    String cause() {
        return "the model gave no reason within " + limit.toSeconds()
                + " s; use a faster server, or raise --patience unless the vote was nearly due";
    }

    <T> T ask(Supplier<T> reasoned, Supplier<T> oneToken) {
        return inTime(reasoned).orElseGet(() -> preferOneToken(reasoned, oneToken));
    }

    /** A model that cannot rule by one token gets all the time that it needs for its reason. */
    static <T> T preferOneToken(Supplier<T> reasoned, Supplier<T> oneToken) {
        try {
            return oneToken.get();
        } catch (JudgeException e) {
            if (e.reason() == Reason.UNREACHABLE || e.reason() == Reason.CONTEXT_EXCEEDED) {
                throw e;
            }
            return reasoned.get();
        }
    }

    /** A late request is cancelled, because a server with one slot would answer no other meanwhile. */
    private <T> Optional<T> inTime(Supplier<T> question) {
        var answer = new FutureTask<>(question::get);
        DaemonThreads.start("autonet-reason", answer);
        try {
            return Optional.of(answer.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JudgeException(Reason.UNREACHABLE, "the request was cancelled", "ask again");
        } finally {
            answer.cancel(true);
        }
    }
}
