package computer.autonet.client;

import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.protocol.process.Receipt;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The state of verification that all views of a connection share. Thread-safe. */
final class ProofContext {
    /** Receipts whose message is remembered for {@link Proofs#confirm(Receipt)}. */
    private static final int MAX_RECEIPTS = 4_096;

    final Verification verification;
    final CertifiedEntries entries;
    final CheckpointWaits waits;

    /** Decides nonce collisions for a client that does not verify. */
    volatile @Nullable Hash collisionCheckpoint;

    private final NetworkClient live;
    private final @Nullable ProofReader reader;
    private final Map<Receipt, Hash> messages = Collections.synchronizedMap(new LruMap<>(MAX_RECEIPTS));

    ProofContext(NetworkClient live, Verification verification) {
        this.live = live;
        this.verification = verification;
        this.entries = new CertifiedEntries(live.gateway(), live.timer(), verification);
        this.waits = new CheckpointWaits(live.timer());
        this.reader = verification.checkpoint().isPresent() ? new ProofReader(live, verification) : null;
    }

    boolean verifies() {
        return reader != null;
    }

    GatewayApi gateway(Freshness freshness) {
        return reader == null ? live.gateway() : new VerifyingGateway(live, verification, reader, freshness);
    }

    CompletionStage<Optional<VerifiedCheckpoint>> checkpoint() {
        return reader == null
                ? ProofReader.onFirstUse(live, verification)
                : reader.checkpoint(Freshness.FIXED).thenApply(Optional::of);
    }

    Optional<VerifiedCheckpoint> lastVerified() {
        return reader == null ? Optional.empty() : reader.lastVerified();
    }

    Receipt received(Receipt receipt, Hash message) {
        if (verifies()) {
            messages.put(receipt, message);
        }
        return receipt;
    }

    @Nullable
    Hash messageOf(Receipt receipt) {
        return messages.get(receipt);
    }
}
