package computer.autonet.cli.storage;

import computer.autonet.base.BlobId;
import computer.autonet.base.Cid;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.Ids;
import computer.autonet.support.Plural;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.SpreadBlob;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Formats the status of erasure-coded blobs for display. */
final class BlobReport {
    /** BLOB-09: what a CID names that is the blob's own, and not that of a list of blocks. */
    private static final String RAW = "raw bytes";

    private BlobReport() {}

    /** The first form of a blob in full, and a row for each claim under another policy or in other zones. */
    static Report of(List<SpreadBlob> forms) {
        List<Report> others = forms.stream()
                .skip(1)
                .flatMap(form -> form.getClaimsList().stream()
                        .map(claim -> new Report()
                                .with("policy", form.getData() + "+" + form.getParity())
                                .with("shards", shards(form).size() + " of " + (form.getData() + form.getParity()))
                                .with("zones", zoneNames(form))
                                .with("owner", new Identity(Ids.hash(claim.getOwner())))
                                .with("until", Instant.ofEpochMilli(claim.getUntilMillis()))))
                .toList();
        Report first = of(forms.get(0));
        return others.isEmpty() ? first : first.with("also kept as", others);
    }

    /** Who keeps which shard, for whom and until when. */
    static Report of(SpreadBlob blob) {
        var id = new BlobId(Ids.hash(blob.getId()));
        Map<Integer, List<SpreadBlob.Keeper>> shards = shards(blob);
        Report report = new Report()
                .with("blob", id)
                .with("cid", Cid.of(id))
                .with("cid kind", RAW)
                .with("bytes", blob.getSize())
                .with("stored bytes", blob.getStored())
                .with("policy", blob.getData() + "+" + blob.getParity())
                .with("shards", shards.size() + " of " + (blob.getData() + blob.getParity()))
                .with("survives", "the loss of " + Plural.count(blob.getSurvives(), "node"))
                .with(
                        "claims",
                        blob.getClaimsList().stream()
                                .map(claim -> new Report()
                                        .with("owner", new Identity(Ids.hash(claim.getOwner())))
                                        .with("until", Instant.ofEpochMilli(claim.getUntilMillis())))
                                .toList())
                .with(
                        "keepers",
                        blob.getKeepersList().stream()
                                .sorted(Comparator.comparing(SpreadBlob.Keeper::getShard))
                                .map(keeper -> new Report()
                                        .with("shard", keeper.getShard())
                                        .with("node", keeper.getNode())
                                        .with("address", keeper.getAddress())
                                        .with(
                                                "zone",
                                                Optional.of(keeper.getZone()).filter(zone -> !zone.isEmpty())))
                                .toList());
        return blob.getZonesCount() == 0 ? report : report.with("allowed zones", allowedZones(blob));
    }

    /** The zones to which a blob is confined, each with the number of fragments that it has. */
    private static List<Report> allowedZones(SpreadBlob blob) {
        return blob.getZonesList().stream()
                .map(zone -> new Report()
                        .with("zone", zone)
                        .with(
                                "shards",
                                blob.getKeepersList().stream()
                                        .filter(keeper -> keeper.getZone().equals(zone))
                                        .count()))
                .toList();
    }

    private static Optional<String> zoneNames(SpreadBlob blob) {
        return Optional.of(String.join(",", blob.getZonesList())).filter(names -> !names.isEmpty());
    }

    /** Its line in the list of one owner's blobs. */
    static Report row(SpreadBlob blob, Identity owner) {
        return new Report()
                // Whole, so that it can be given to other commands.
                .with("blob", new BlobId(Ids.hash(blob.getId())).toString())
                .with("bytes", blob.getSize())
                .with("policy", blob.getData() + "+" + blob.getParity())
                .with("shards", shards(blob).size())
                .with("zones", zoneNames(blob))
                .with("until", until(blob, owner.address()));
    }

    /** @param root the CID of the archive's root */
    static Report archived(BlobId id, String root, long size, Path car) {
        return new Report()
                .with("blob", id)
                .with("root", root)
                .with("root kind", root.equals(Cid.of(id)) ? RAW : "UnixFS root")
                .with("bytes", size)
                .with("file", car);
    }

    private static Instant until(SpreadBlob blob, Hash owner) {
        return blob.getClaimsList().stream()
                .filter(claim -> Ids.hash(claim.getOwner()).equals(owner))
                .map(claim -> Instant.ofEpochMilli(claim.getUntilMillis()))
                .findFirst()
                .orElse(Instant.EPOCH);
    }

    private static Map<Integer, List<SpreadBlob.Keeper>> shards(SpreadBlob blob) {
        return blob.getKeepersList().stream()
                .collect(Collectors.groupingBy(SpreadBlob.Keeper::getShard, TreeMap::new, Collectors.toList()));
    }
}
