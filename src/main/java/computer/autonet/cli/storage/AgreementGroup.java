package computer.autonet.cli.storage;

import computer.autonet.codec.Ids;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.v1.SpreadBlob;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Blobs whose fragments are on the same providers, so that one storage agreement can pay for all of them. */
final class AgreementGroup {
    /** In place of a node where nobody has the shard now. */
    private static final String NOBODY = "";

    /** Who is at each place: whoever keeps that shard of the first blob. */
    private final List<String> places;

    private final List<SpreadBlob> blobs = new ArrayList<>();
    private final List<KeptBlob> kept = new ArrayList<>();

    private AgreementGroup(SpreadBlob first) {
        this.places = IntStream.range(0, policy(first).shards())
                .mapToObj(shard -> keepers(first, shard).get(0))
                .toList();
    }

    /** As few groups as their nodes allow, in the order of the blobs. */
    static List<AgreementGroup> of(List<SpreadBlob> blobs) {
        List<AgreementGroup> groups = new ArrayList<>();
        for (SpreadBlob blob : blobs) {
            if (groups.stream().noneMatch(group -> group.takes(blob))) {
                var group = new AgreementGroup(blob);
                group.add(blob, List.of());
                groups.add(group);
            }
        }
        return groups;
    }

    static Policy policy(SpreadBlob blob) {
        return new Policy(blob.getData(), blob.getParity());
    }

    static Zones zones(SpreadBlob blob) {
        return new Zones(blob.getZonesList());
    }

    private static List<String> keepers(SpreadBlob blob, int shard) {
        List<String> nodes = blob.getKeepersList().stream()
                .filter(keeper -> keeper.getShard() == shard)
                .map(SpreadBlob.Keeper::getNode)
                .toList();
        return nodes.isEmpty() ? List.of(NOBODY) : nodes;
    }

    private boolean takes(SpreadBlob blob) {
        if (kept.size() == AgreementTerms.MAX_BLOBS || policy(blob).shards() != places.size()) {
            return false;
        }
        Optional<List<Integer>> shards = atPlaces(blob);
        shards.ifPresent(own -> add(blob, own));
        return shards.isPresent();
    }

    /** Which shard of a blob is at each place; nothing if a node there has none. */
    private Optional<List<Integer>> atPlaces(SpreadBlob blob) {
        List<Integer> taken = new ArrayList<>();
        for (String node : places) {
            Optional<Integer> own = IntStream.range(0, places.size())
                    .boxed()
                    .filter(shard ->
                            !taken.contains(shard) && keepers(blob, shard).contains(node))
                    .findFirst();
            if (own.isEmpty()) {
                return Optional.empty();
            }
            taken.add(own.get());
        }
        return Optional.of(taken);
    }

    private void add(SpreadBlob blob, List<Integer> shards) {
        blobs.add(blob);
        kept.add(new KeptBlob(Ids.hash(blob.getRoot()), new Layout(blob.getStored(), policy(blob)).chunks(), shards));
    }

    int places() {
        return places.size();
    }

    List<SpreadBlob> blobs() {
        return blobs;
    }

    List<KeptBlob> kept() {
        return kept;
    }
}
