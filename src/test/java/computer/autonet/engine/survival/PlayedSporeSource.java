package computer.autonet.engine.survival;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.v1.SporeNote;
import computer.autonet.v1.SpreadBlob;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** A network in memory, with real logs and signed claims, as a node in the zone {@code here} sees it. */
final class PlayedSporeSource implements SporeSource {
    static final SigningKey OWNER = KernelNetwork.key("owner");

    final KernelNetwork network = new KernelNetwork(List.of(OWNER));
    final Map<BlobId, byte[]> deliverable = new HashMap<>();
    final Set<BlobId> requested = new HashSet<>();
    private final List<SpreadBlob> forms = new ArrayList<>();

    /** Runs before each blob is opened. */
    Runnable beforeOpen = () -> {};

    void pay(long tokens) {
        network.submit(
                OWNER, network.account(OWNER), new AccountCommand.Transfer(Hash.digest("bob"), Amount.ofTokens(tokens)));
        network.settle();
    }

    /** Stores random bytes; the same size gives the same bytes. */
    BlobId put(int size, String... zones) {
        var content = new byte[size];
        new Random(size).nextBytes(content);
        BlobId id = BlobId.of(content);
        var wish = StorageCodec.Wish.spread(id, size, new Policy(2, 1), network.nowMillis + 86_400_000)
                .confinedTo(Zones.of(zones));
        forms.add(SpreadBlob.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setSize(size)
                .setData(2)
                .setParity(1)
                .addAllZones(List.of(zones))
                .addClaims(SpreadBlob.Claim.newBuilder()
                        .setKeep(Ids.bytes(
                                StorageCodec.sign(OWNER, network.genesis.networkId(), wish, network.nowMillis))))
                .build());
        deliverable.put(id, content);
        return id;
    }

    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public String zone() {
        return "here";
    }

    @Override
    public SporeNote note() {
        return SporeNote.getDefaultInstance();
    }

    @Override
    public LogSource logs() {
        return network;
    }

    @Override
    public List<SpreadBlob> storedBy(Hash owner) {
        return owner.equals(OWNER.identity().address()) ? forms : List.of();
    }

    @Override
    public InputStream open(BlobId id, boolean fragments) throws IOException {
        beforeOpen.run();
        requested.add(id);
        if (!deliverable.containsKey(id)) {
            throw new IOException("no node has " + id);
        }
        return new ByteArrayInputStream(deliverable.get(id));
    }
}
