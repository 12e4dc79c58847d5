package computer.autonet.service.work;

import computer.autonet.base.Causes;
import computer.autonet.client.Failures;
import computer.autonet.client.UnreachableException;
import java.util.HashSet;
import java.util.Set;

/** Prints each failure of a repeated task once, and then its recovery. One thread uses it. */
final class TroubleLog {
    private static final String OUTAGE = "the gateway does not answer; is a node up and reachable?";

    /** A failure's text may change at every turn. */
    private static final int MAX_REMEMBERED = 64;

    private final Console console;
    private final String who;
    private final Set<String> printed = new HashSet<>();
    private boolean turnFailed;

    TroubleLog(Console console, String who) {
        this.console = console;
        this.who = who;
    }

    /** Whether a call failed only because nothing answered. */
    static boolean isOutage(Throwable failure) {
        return Causes.of(failure) instanceof UnreachableException lost
                && !lost.isUnconfirmedRefusal()
                && lost.getCause() != null
                && Failures.said(lost.getCause()).isEmpty()
                && Failures.obstacle(lost.getCause()).isEmpty();
    }

    void beginTurn() {
        turnFailed = false;
    }

    void failed(Throwable failure) {
        turnFailed = true;
        String what = describe(failure);
        if (printed.size() > MAX_REMEMBERED) {
            printed.clear();
        }
        if (printed.add(what)) {
            console.say(
                    "trouble",
                    who + " tries again: " + what,
                    event -> event.with("who", who).with("what", what));
        }
    }

    private static String describe(Throwable failure) {
        if (isOutage(failure)) {
            return OUTAGE;
        }
        return failure instanceof Error
                ? failure.toString()
                : String.valueOf(Causes.of(failure).getMessage());
    }

    /** Ends a turn that has reached the gateway. A turn that skips some steps shows only that an outage is over. */
    void endTurn(boolean ranAllSteps) {
        if (!turnFailed && printed.removeIf(what -> ranAllSteps || what.equals(OUTAGE))) {
            console.say("resolved", who + " continues", event -> event.with("who", who));
        }
    }
}
