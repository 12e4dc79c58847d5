package computer.autonet.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.ProtoParser;
import computer.autonet.codec.StorageCodec;
import computer.autonet.codec.StorageCodec.Read;
import computer.autonet.port.file.IoFailure;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.storage.Alignment;
import computer.autonet.protocol.storage.Claim;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.Zones;
import computer.autonet.v1.ListBlobsResponse;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The erasure-coded blobs of a backup or whole spore (AUDIT-14): {@code claims/HEX} has the owners' signed claims, and
 * {@code stored/HEX} the bytes of a blob that no log names. An increment has only the claims that changed, and a marker for
 * each blob that has lost its owners (AUDIT-20).
 */
public final class StoredBlobs {
    static final String RELEASED = "released\n";

    private final ExportFolder export;
    private final Path folder;
    private final Path claims;
    private final Baseline baseline;

    /** The forms that {@link #writeClaims} has accepted. */
    private final Map<BlobId, List<SpreadBlob>> current = new HashMap<>();

    /** Of an incremental backup: the newest copy of each file, and of its claims. */
    private final Map<BlobId, Path> storedInParts = new TreeMap<>();

    private final Map<BlobId, Path> claimsInParts = new TreeMap<>();

    public StoredBlobs(Path export) {
        this(new ExportFolder(export), Baseline.NONE);
    }

    public StoredBlobs(ExportFolder export, Baseline baseline) {
        this.export = export;
        this.baseline = baseline;
        this.folder = export.root().resolve("stored");
        this.claims = export.root().resolve("claims");
        export.parts().ifPresent(parts -> parts.folders().forEach(this::addPart));
    }

    private void addPart(Path root) {
        var part = new StoredBlobs(root);
        part.ids().forEach(id -> storedInParts.put(id, part.file(id)));
        for (BlobId id : part.withClaims()) {
            if (!root.equals(export.folders().get(0)) && part.isReleased(id)) {
                claimsInParts.remove(id);
                storedInParts.remove(id);
            } else {
                claimsInParts.put(id, part.claimsFile(id));
            }
        }
    }

    List<BlobId> withClaims() {
        return export.parts().isPresent() ? List.copyOf(claimsInParts.keySet()) : names(claims);
    }

    Path claimsFile(BlobId id) {
        return claimsInParts.getOrDefault(id, claims.resolve(id.toString()));
    }

    boolean isReleased(BlobId id) {
        try {
            return Files.size(claimsFile(id)) == RELEASED.length()
                    && Files.readString(claimsFile(id), StandardCharsets.ISO_8859_1)
                            .equals(RELEASED);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /**
     * Counts of the baseline's files.
     *
     * @param kept with a claim in force that the network did not list
     * @param dropped whose claims have all ended
     */
    public record Unlisted(int kept, int dropped) {}

    /**
     * After all listed claims were written: keeps the baseline's other claims that are in force, and marks files without any as
     * released (AUDIT-23).
     *
     * @param releases see {@link SavedClaims}
     */
    public Unlisted carryOver(long nowMillis, Function<BlobId, List<Bytes>> releases) throws IOException {
        var saved = new SavedClaims(GenesisCodec.fromJson(export.genesis()).networkId(), nowMillis, releases);
        int kept = 0;
        int dropped = 0;
        for (BlobId id : baseline.files()) {
            List<SpreadBlob> listed = current.getOrDefault(id, List.of());
            List<SpreadBlob> unlisted =
                    saved.unlisted(baseline.claims(id).orElseThrow().getBlobsList(), listed);
            if (!unlisted.isEmpty()) {
                writeIfChanged(
                        id, Stream.concat(listed.stream(), unlisted.stream()).toList());
                kept++;
            } else if (listed.isEmpty()) {
                Files.writeString(Files.createDirectories(claims).resolve(id.toString()), RELEASED);
                dropped++;
            }
        }
        return new Unlisted(kept, dropped);
    }

    private void writeIfChanged(BlobId id, List<SpreadBlob> forms) throws IOException {
        var listing = ListBlobsResponse.newBuilder().addAllBlobs(forms).build();
        if (baseline.claims(id).equals(Optional.of(listing))) {
            Files.deleteIfExists(claims.resolve(id.toString()));
        } else {
            Files.write(Files.createDirectories(claims).resolve(id.toString()), listing.toByteArray());
        }
    }

    private long size(BlobId id) throws IOException {
        Optional<ListBlobsResponse> saved = baseline.claims(id);
        return saved.isPresent() ? saved.get().getBlobs(0).getSize() : Files.size(content(id));
    }

    /**
     * A blob under one policy.
     *
     * @param file has its bytes
     * @param claims one for each owner
     * @param cuts see STOR-19
     */
    public record Claimed(Path file, List<Claim> claims, List<Long> cuts) {
        public Claimed {
            claims = List.copyOf(claims);
            cuts = List.copyOf(cuts);
        }
    }

    /**
     * The blobs of all account owners, each under every policy and confinement with which it is stored.
     *
     * @param storedBy the blobs that the network stores for an address
     */
    public Map<BlobId, List<SpreadBlob>> listed(Function<Hash, List<SpreadBlob>> storedBy) {
        Map<BlobId, List<SpreadBlob>> listed = new TreeMap<>();
        for (Hash owner : owners()) {
            for (SpreadBlob form : storedBy.apply(owner)) {
                List<SpreadBlob> forms =
                        listed.computeIfAbsent(new BlobId(Ids.hash(form.getId())), id -> new ArrayList<>());
                // Each owner's listing has the claims of all.
                if (forms.stream()
                        .noneMatch(known -> known.getRoot().equals(form.getRoot())
                                && known.getZonesList().equals(form.getZonesList()))) {
                    forms.add(form.toBuilder().clearKeepers().clearSurvives().build());
                }
            }
        }
        return listed;
    }

    /** STOR-25: the forms of a blob that may be copied to a zone. */
    public static List<SpreadBlob> allowedIn(String zone, List<SpreadBlob> forms) {
        return forms.stream()
                .filter(form -> new Zones(form.getZonesList()).allows(zone))
                .toList();
    }

    /** Whether the export has this blob's bytes. */
    public boolean has(BlobId id) {
        return Files.isRegularFile(content(id)) || baseline.claims(id).isPresent();
    }

    private Path content(BlobId id) {
        return Files.isRegularFile(file(id)) ? file(id) : export.blobFile(id);
    }

    /** Saves a blob's claims. Returns false, and saves nothing, if an older node has listed them without signatures. */
    public boolean writeClaims(BlobId id, List<SpreadBlob> forms) throws IOException {
        if (forms.stream()
                .flatMap(form -> form.getClaimsList().stream())
                .anyMatch(claim -> claim.getKeep().isEmpty())) {
            return false;
        }
        // An owner can sign a wrong size for any blob, and a restore would reject the whole backup for it.
        long size = size(id);
        List<SpreadBlob> matching =
                forms.stream().filter(form -> form.getSize() == size).toList();
        if (!matching.isEmpty()) {
            current.put(id, matching);
            writeIfChanged(id, matching);
        }
        return true;
    }

    /**
     * The blobs with claims; none in a backup of an earlier release.
     *
     * @throws ExportException if a claim is not its owner's, or its blob is missing
     */
    List<Claimed> claimed() {
        List<BlobId> ids = withClaims().stream()
                .filter(id -> baseline.id().isEmpty() || !isReleased(id))
                .toList();
        if (ids.isEmpty()) {
            return List.of();
        }
        Hash network = GenesisCodec.fromJson(export.genesis()).networkId();
        List<Claimed> all = new ArrayList<>();
        for (BlobId id : ids) {
            try {
                List<SpreadBlob> forms = ProtoParser.parse(
                                ListBlobsResponse.parser(), Files.readAllBytes(claimsFile(id)))
                        .getBlobsList();
                if (forms.isEmpty() || !has(id)) {
                    throw new ExportException(damagedClaims(id));
                }
                for (SpreadBlob form : forms) {
                    all.add(claimed(id, form, network));
                }
            } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
                throw new ExportException(damagedClaims(id), e);
            } catch (IOException e) {
                throw unreadable(e);
            }
        }
        return all;
    }

    private Claimed claimed(BlobId id, SpreadBlob form, Hash network) throws IOException {
        long size = size(id);
        var policy = Optional.of(new Policy(form.getData(), form.getParity()));
        List<Claim> valid = new ArrayList<>();
        for (SpreadBlob.Claim listed : form.getClaimsList()) {
            if (StorageCodec.claim(Ids.bytes(listed.getKeep()), network) instanceof Read.Valid<Claim> claim
                    && claim.value().blob().equals(id)
                    && claim.value().size() == size
                    && claim.value().policy().equals(policy)
                    && claim.value().zones().equals(new Zones(form.getZonesList()))) {
                valid.add(claim.value());
            }
        }
        if (valid.isEmpty() || valid.size() < form.getClaimsCount()) {
            throw new ExportException(damagedClaims(id));
        }
        return new Claimed(content(id), valid, new Alignment(size, form.getCutsList()).cuts());
    }

    private String damagedClaims(BlobId id) {
        return "the claims of blob " + id + " in " + claimsFile(id).getParent()
                + " are damaged, or the blob is missing; use another copy";
    }

    /** The blobs that an earlier release saved without claims. */
    List<BlobId> unclaimed() {
        return ids().stream().filter(id -> !Files.exists(claimsFile(id))).toList();
    }

    /** Where a blob is kept. It can be larger than the heap. */
    public Path file(BlobId id) {
        return storedInParts.getOrDefault(id, folder.resolve(id.toString()));
    }

    /** Storing needs ATN, which comes from the genesis or from a credit in the account's log. A project can neither sign nor give a mandate. */
    private Set<Hash> owners() {
        Set<Hash> owners = new TreeSet<>(baseline.owners());
        Genesis genesis = GenesisCodec.fromJson(export.genesis());
        genesis.allocations().keySet().forEach(who -> owners.add(who.address()));
        export.processes().stream()
                .filter(process -> process.kind().equals(Kind.ACCOUNT))
                .forEach(account -> owner(genesis, account)
                        .filter(owner -> !isProject(owner))
                        .ifPresent(owners::add));
        return owners;
    }

    private boolean isProject(Hash owner) {
        var project = new ProcessId(Kind.PROJECT, owner);
        return Files.exists(export.log(project)) || baseline.state(project).isPresent();
    }

    private Optional<Hash> owner(Genesis genesis, ProcessId account) {

        Replay<?, ?, ?> log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), account);
        baseline.state(account).ifPresent(log::from);
        try (ExportFolder.LogReader reader = export.read(account)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                for (Bytes entry : part) {
                    log.follow(EntryCodec.read(account, entry));
                    Optional<Hash> owner = ((AccountState) log.state().domain()).owner();
                    if (owner.isPresent()) {
                        return owner;
                    }
                }
            }
        }
        return Optional.empty();
    }

    public List<BlobId> ids() {
        return export.parts().isPresent() ? List.copyOf(storedInParts.keySet()) : names(folder);
    }

    private List<BlobId> names(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("[0-9a-f]{64}"))
                    .sorted()
                    .map(BlobId::ofHex)
                    .toList();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** @throws ExportException if a blob does not match its name */
    void verify() {
        for (BlobId id : ids()) {
            MessageDigest digest = Hash.sha256();
            try (InputStream in = new DigestInputStream(Files.newInputStream(file(id)), digest)) {
                in.transferTo(OutputStream.nullOutputStream());
                if (!Hash.of(digest.digest()).equals(id.hash())) {
                    throw new ExportException("blob " + id + " in " + file(id).getParent()
                            + " is damaged; use another copy of the spore or backup");
                }

            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    private ExportException unreadable(IOException cause) {
        return new ExportException(folder + " cannot be read: " + IoFailure.reason(cause), cause);
    }
}
