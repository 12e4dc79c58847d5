package computer.autonet.client;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.protocol.process.Kernel;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a client checks a gateway that it does not trust (docs/spec/proofs.md).
 *
 * @param gateway its name in error messages
 * @param checkpoint without one, only the network's id and clock are checked
 */
public record Verification(String gateway, Optional<TrustedCheckpoint> checkpoint, Listener listener) {
    private static final String LIED = "GATEWAY_LIED";
    private static final String UNAVAILABLE = "PROOF_UNAVAILABLE";
    private static final String UNTRUSTED = "CHECKPOINT_UNTRUSTED";
    private static final String SKEW = "CLOCK_SKEW";

    /** For a trusted gateway. Its own listener makes it unequal to any other. */
    static final Verification NONE = new Verification("", Optional.empty(), new Listener() {});

    /** Called on any thread; keep each call short. */
    public interface Listener {
        Listener NONE = new Listener() {};

        /** The gateway names its network. Throw a {@link RefusedException} to reject it. */
        default void network(Hash id) {}

        /** A checkpoint was verified, from which the next client can start. */
        default void advanced(long number, TrustedCheckpoint checkpoint) {}

        /** A read begins to wait for a checkpoint. */
        default void waiting(String subject) {}

        /** The trusted checkpoint is stale (SYNC-10). Reads continue, but {@link #advanced} is not called any more. */
        default void stale(String why) {}
    }

    /** Whether a failure, or one of its causes, is a failed check. Such a refusal says nothing about the network's state. */
    public static boolean failed(@Nullable Throwable failure) {
        return failure != null
                && ((failure instanceof RefusedException refused
                                && Set.of(LIED, UNAVAILABLE, UNTRUSTED, SKEW).contains(refused.code()))
                        || failed(failure.getCause()));
    }

    /** PROOF-07. */
    RefusedException lie(String what) {
        return refusal(LIED, what, "use another gateway, and tell this one's operator");
    }

    RefusedException unavailable(String what) {
        return refusal(
                UNAVAILABLE,
                what,
                "retry when the validators are running, use another gateway, or accept unverified answers with --trust-gateway");
    }

    RefusedException untrusted(String what) {
        return refusal(
                UNTRUSTED,
                what,
                "use another gateway; if validators are restarting, retry when they are active again; if the validators"
                        + " were replaced or the network was restored, get a newer checkpoint"
                        + " from a trusted source (committee show) and save it in the profile");
    }

    /** For a time that decides what is valid now. An early one could revive an expired id, which matters only beside proved facts. */
    void requireCurrentClock(long aheadMillis) {
        requireClock(aheadMillis, checkpoint.isPresent());
    }

    /** For a time that sets an expiry. An early one only shortens the signature's life, so this machine's clock may be fast. */
    void requireSigningClock(long aheadMillis) {
        requireClock(aheadMillis, false);
    }

    private void requireClock(long aheadMillis, boolean bothWays) {
        if (aheadMillis > Kernel.MAX_LIFE_MILLIS || (bothWays && aheadMillis < -Kernel.MAX_LIFE_MILLIS)) {
            throw refusal(
                    SKEW,
                    "reports a time that is " + Math.abs(aheadMillis / 60_000) + " minutes "
                            + (aheadMillis > 0 ? "ahead of" : "behind") + " this machine's clock",
                    "set the clock, or use another gateway");
        }
    }

    /** Decodes or checks the gateway's bytes. Decoders may throw anything on forged ones. */
    <T> T check(String what, Supplier<T> check) {
        try {
            return check.get();
        } catch (RuntimeException e) {
            throw UnknownVersionException.behind(e)
                    .map(newer -> refusal(
                            UNAVAILABLE, "sent a " + what + " that cannot be read: " + newer.found(), newer.remedy()))
                    .orElseGet(() -> lie("sent a false " + what + " (" + e.getMessage() + ")"));
        }
    }

    /** A refusal to send evidence must not pass for the answer, as NO_SUCH_PROCESS would. */
    <T> CompletionStage<T> evidence(String what, CompletionStage<T> call) {
        return call.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                Causes.of(failure) instanceof RefusedException refused && !failed(refused)
                        ? unavailable("refuses " + what + " with " + refused.code())
                        : Causes.of(failure)));
    }

    private RefusedException refusal(String code, String what, String remedy) {
        return new RefusedException(
                code, (gateway.isEmpty() ? "the gateway" : "gateway " + gateway) + " " + what, remedy);
    }
}
