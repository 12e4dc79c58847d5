package computer.autonet.peer.storage;

import computer.autonet.base.Hash;
import computer.autonet.port.storage.Compression;
import computer.autonet.port.storage.Records;
import computer.autonet.port.storage.ShardFiles;
import computer.autonet.port.storage.StripeEncoder;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Erasure-codes files of a backup onto the disk of a stopped node (AUDIT-14). The running node spreads the fragments
 * (STOR-20).
 */
public final class FragmentImport {
    private final ShardFiles disk;
    private final ShardIndex index;
    private final Compression compression;

    public FragmentImport(ShardFiles disk, Records records, Hash network, Compression compression) throws IOException {
        this.disk = disk;
        this.index = ShardIndex.open(records, network);
        this.compression = compression;
    }

    /**
     * Stores one blob under one policy. Repeating it changes nothing.
     *
     * @param claims at least one, all for the same blob, policy and zones; the caller checks that the node is in them
     * @param cuts those of the original upload, which a later claim need not repeat (STOR-19)
     */
    public void add(List<Claim> claims, List<Long> cuts, InputStream content) throws IOException {
        Claim first = claims.get(0);
        Policy policy = first.policy().orElseThrow();
        var encoder = new StripeEncoder(withCuts(first, cuts), compression);
        List<Fragment> fragments = new ArrayList<>();
        try {
            // A second copy on the same disk would be worth nothing.
            for (int shard = 0; shard < (policy.isCopies() ? 1 : policy.shards()); shard++) {
                fragments.add(new Fragment(disk.begin(), new ArrayList<>()));
            }
            for (byte[] chunk = content.readNBytes(Layout.SEGMENT);
                    chunk.length > 0;
                    chunk = content.readNBytes(Layout.SEGMENT)) {
                append(encoder, encoder.add(chunk), fragments);
            }
            append(encoder, encoder.rest(), fragments);
            Manifest manifest = encoder.manifest();
            for (int shard = 0; shard < fragments.size(); shard++) {
                ShardTree tree = ShardTree.of(fragments.get(shard).segments());
                fragments.get(shard).file().finish(tree.root());
                index.add(manifest, first, shard, tree);
            }
            for (Claim claim : claims) {
                index.note(manifest, claim);
            }
        } finally {
            for (Fragment fragment : fragments) {
                fragment.file().close();
            }
        }
    }

    private record Fragment(ShardFiles.Draft file, List<Hash> segments) {}

    private static void append(StripeEncoder encoder, List<byte[]> stripes, List<Fragment> fragments)
            throws IOException {
        for (byte[] stripe : stripes) {
            StripeEncoder.Coded coded = encoder.code(fragments.get(0).segments().size(), stripe);
            for (int shard = 0; shard < fragments.size(); shard++) {
                fragments.get(shard).file().append(coded.segments()[shard]);
                fragments.get(shard).segments().add(coded.nodes().get(shard));
            }
        }
    }

    private static Claim withCuts(Claim claim, List<Long> cuts) {
        return new Claim(
                claim.owner(),
                claim.account(),
                claim.blob(),
                claim.size(),
                claim.policy(),
                claim.untilMillis(),
                claim.agreement(),
                claim.saidMillis(),
                claim.signed(),
                cuts,
                claim.zones(),
                false);
    }
}
