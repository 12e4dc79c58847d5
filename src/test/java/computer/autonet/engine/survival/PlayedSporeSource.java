package computer.autonet.engine.survival;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StorageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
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
    final Set<BlobId> pruned = new HashSet<>();
    final Set<BlobId> requested = new HashSet<>();
    private final List<SpreadBlob> forms = new ArrayList<>();
    private final Set<BlobId> unlisted = new HashSet<>();
    private final Map<BlobId, List<Bytes>> releases = new HashMap<>();

    /** Runs before each blob is opened. */
    Runnable beforeOpen = () -> {};

    void pay(long tokens) {
        network.submit(
                OWNER,
                network.account(OWNER),
                new AccountCommand.Transfer(Hash.digest("bob"), Amount.ofTokens(tokens)));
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

    /** Creates a project, and returns its initial model. */
    BlobId found(byte[] model) {
        BlobId id = BlobId.of(model);
        var terms = new ProjectTerms(
                "digits",
                new Recipe("mlp", 8, 8, 10, 7, 10, 8, 3_000, 32),
                id,
                3,
                Amount.ofTokens(100),
                2,
                3,
                3,
                List.of(),
                3,
                PhaseTimes.each(1_000),
                false);
        network.submit(
                OWNER,
                network.account(OWNER),
                new AccountCommand.Create(new ProjectCommand.Found(OWNER.identity(), terms)));
        network.settle();
        deliverable.put(id, model);
        return id;
    }

    /** Its owner deletes a file. */
    void delete(BlobId id) {
        forget(id);
        releases.put(id, List.of(StorageCodec.signRelease(OWNER, network.genesis.networkId(), id, network.nowMillis)));
    }

    /** No node knows anything of a file. */
    void forget(BlobId id) {
        forms.removeIf(form -> idOf(form).equals(id));
        deliverable.remove(id);
    }

    /** All holders of a file are gone, so listings omit it. Other nodes still know its claim. */
    void loseHolders(BlobId id) {
        unlisted.add(id);
        deliverable.remove(id);
    }

    private static BlobId idOf(SpreadBlob form) {
        return new BlobId(Ids.hash(form.getId()));
    }

    @Override
    public List<Bytes> releases(BlobId id) {
        return releases.getOrDefault(id, List.of());
    }

    @Override
    public boolean isPruned(BlobId id) {
        return pruned.contains(id);
    }

    @Override
    public boolean isClaimed(BlobId id) {
        return StoredBlobs.allowedIn(zone(), forms).stream()
                .anyMatch(form -> idOf(form).equals(id));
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
        return owner.equals(OWNER.identity().address())
                ? forms.stream().filter(form -> !unlisted.contains(idOf(form))).toList()
                : List.of();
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
