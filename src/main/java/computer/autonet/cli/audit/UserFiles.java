package computer.autonet.cli.audit;

import computer.autonet.audit.StoredBlobs;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.cli.storage.FileTransfer;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.SpreadBlob;
import computer.autonet.v1.StatBlobRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The erasure-coded blobs that were added to an export, with their owners' signed claims (AUDIT-14).
 *
 * @param included those whose bytes the export has
 * @param absent those that the network lists and cannot deliver
 * @param confined those left out because their owners confined them to other zones (STOR-25)
 * @param earlier those of earlier parts that the network did not list
 */
record UserFiles(int included, int absent, int confined, StoredBlobs.Unlisted earlier) {
    static UserFiles addTo(
            StoredBlobs stored, LocalZone zone, GatewayOptions gateway, CliContext equipment, OutputOptions output)
            throws IOException {
        return FileTransfer.run(gateway, equipment.connector(), output, (session, transfer) -> {
            Map<BlobId, List<SpreadBlob>> listed = stored.listed(owner -> storedBy(session, owner));
            int absent = 0;
            int confined = 0;
            try (var meter = ProgressMeter.start("saving", listed.size(), "files")) {
                for (Map.Entry<BlobId, List<SpreadBlob>> blob : listed.entrySet()) {
                    BlobId id = blob.getKey();
                    List<SpreadBlob> forms = StoredBlobs.allowedIn(zone.name, blob.getValue());
                    var zones = new Zones(blob.getValue().get(0).getZonesList());
                    if (forms.isEmpty() && stored.has(id)) {
                        output.progress("warning: blob " + id + " is confined to " + zones
                                + ", but a process names it, so this copy has its bytes");
                    } else if (forms.isEmpty()) {
                        confined++;
                        output.progress("blob " + id + " is left out: it is confined to " + zones
                                + "; run this command on a machine there, with --zone");
                    } else if (!stored.has(id) && !download(transfer, id, stored.file(id), output)) {
                        absent++;
                    } else if (!stored.writeClaims(id, forms)) {
                        output.progress(
                                "blob " + id + " is saved without its owners; upgrade the node to include them");
                    }
                    meter.advance(1);
                }
            }
            return new UserFiles(
                    listed.size() - absent - confined,
                    absent,
                    confined,
                    stored.carryOver(System.currentTimeMillis(), id -> releases(session, id)));
        });
    }

    private static boolean download(FileTransfer transfer, BlobId id, Path file, OutputOptions output)
            throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        try {
            transfer.get(id, file, null);
            return true;
        } catch (RefusedException e) {
            output.progress("blob " + id + " is left out: " + e.getMessage());
            return false;
        }
    }

    private static List<Bytes> releases(Session session, BlobId id) {
        var request = StatBlobRequest.newBuilder()
                .setId(Ids.bytes(id.hash()))
                .setWithReleases(true)
                .build();
        return session.await(session.gateway().statBlob(request)).getReleasesList().stream()
                .map(Ids::bytes)
                .toList();
    }

    private static List<SpreadBlob> storedBy(Session session, Hash owner) {
        var request = ListBlobsRequest.newBuilder()
                .setOwner(Ids.bytes(owner))
                .setWithKeeps(true)
                .build();
        return session.await(session.gateway().listBlobs(request)).getBlobsList();
    }
}
