package computer.autonet.gateway;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Creation;
import io.grpc.Status;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Limits how many logs a node creates per hour for senders without ATN, since keys are free and logs are permanent
 * (GATE-23).
 */
final class CreationQuota {
    /** Some 20 MB of log. */
    static final int FREE_PER_HOUR = 20_000;

    private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

    private final ProcessAccess processes;
    private final Hash network;
    private final Queries queries;
    private final InstantSource clock;
    private long sinceMillis;
    private int taken;

    CreationQuota(ProcessAccess processes, Hash network, InstantSource clock) {
        this.processes = processes;
        this.network = network;
        this.queries = new Queries(processes, network);
        this.clock = clock;
    }

    /** Fails with a {@link Problem} if this message begins a log that this node does not begin now. */
    CompletionStage<Void> admit(MessageCodec.Accepted message) {
        return begins(message)
                .thenCompose(
                        begins -> begins && !isFree() ? withStake(message) : CompletableFuture.completedFuture(null));
    }

    private CompletionStage<Boolean> begins(MessageCodec.Accepted message) {
        return message.named().isEmpty() || message.input().command() instanceof Creation
                ? CompletableFuture.completedFuture(true)
                : processes.hasBegun(message.target(network)).thenApply(begun -> !begun);
    }

    private CompletionStage<Void> withStake(MessageCodec.Accepted message) {
        return queries.state(
                        queries.owned(Kind.ACCOUNT, message.input().sender().address()),
                        computer.autonet.v1.AccountState.class)
                .thenCompose(found -> {
                    var account = (AccountState) KindCodec.of(Kind.ACCOUNT).stateFromProto(found.domain());
                    return account.total().covers(Amount.ofTokens(1))
                            ? CompletableFuture.completedFuture(null)
                            : CompletableFuture.failedFuture(Problem.of(
                                    Status.Code.RESOURCE_EXHAUSTED,
                                    Problem.NO_QUOTA,
                                    "in this hour " + FREE_PER_HOUR
                                            + " processes were created on this node, so only signers with ATN can create more",
                                    "put an ATN into your account, ask another node, or wait for an hour"));
                });
    }

    private synchronized boolean isFree() {
        long now = clock.millis();
        if (now - sinceMillis >= HOUR_MILLIS) {
            sinceMillis = now;
            taken = 0;
        }
        if (taken == FREE_PER_HOUR) {
            return false;
        }
        taken++;
        return true;
    }
}
