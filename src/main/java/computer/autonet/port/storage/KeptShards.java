package computer.autonet.port.storage;

import computer.autonet.base.Hash;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.ShardSample;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The fragments on a node's disk that storage agreements pay for. */
public interface KeptShards {
    /** The agreements that payers of blobs here have named in their claims, by the hashes of their processes. */
    Set<Hash> agreements();

    /** Whether an audit of this place could be answered: its shards are here, and the terms say of them what is true. */
    boolean keeps(AgreementTerms terms, int place);

    /**
     * A chunk of a shard that is here, with its paths; fails if it is not there any more.
     *
     * @param manifest the root over the blob's shards
     */
    CompletionStage<ShardSample> sample(Hash manifest, int shard, long chunk);
}
