package computer.autonet.engine.survival;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Lets simulations in other packages step a {@link PaidKeeping} that has the first fragment of one agreement. */
public final class KeepingSteps implements AutoCloseable {
    private record FirstFragments(Set<Hash> agreements) implements KeptShards {
        @Override
        public boolean keeps(AgreementTerms terms, int place) {
            return place == 0;
        }

        @Override
        public CompletionStage<ShardSample> sample(Hash manifest, int shard, long chunk) {
            return CompletableFuture.failedFuture(new IllegalStateException("no audit is due"));
        }
    }

    private final PaidKeeping keeping;

    /** Only the calling thread acts. */
    public KeepingSteps(NetworkClient client, SigningKey key, ProcessId agreement) {
        Thread caller = Thread.currentThread();
        keeping = new PaidKeeping(
                client,
                key,
                new FirstFragments(Set.of(agreement.hash())),
                Amount.ZERO,
                () -> Thread.currentThread().equals(caller));
    }

    public void step() {
        keeping.look();
    }

    @Override
    public void close() {
        keeping.close();
    }
}
