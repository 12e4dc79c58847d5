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
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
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
 * {@code stored/HEX} the bytes of a blob that no log names.
 */
public final class StoredBlobs {
    private final ExportFolder export;
    private final Path folder;
    private final Path claims;

    public StoredBlobs(Path export) {
        this.export = new ExportFolder(export);
        this.folder = export.resolve("stored");
        this.claims = export.resolve("claims");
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
        return Files.isRegularFile(content(id));
    }

    private Path content(BlobId id) {
        return Files.isRegularFile(file(id))
                ? file(id)
                : export.root().resolve("blobs").resolve(id.toString());
    }

    /** Saves a blob's claims. Returns false, and saves nothing, if an older node has listed them without signatures. */
    public boolean writeClaims(BlobId id, List<SpreadBlob> forms) throws IOException {
        if (forms.stream()
                .flatMap(form -> form.getClaimsList().stream())
                .anyMatch(claim -> claim.getKeep().isEmpty())) {
            return false;
        }
        // An owner can sign a wrong size for any blob, and a restore would reject the whole backup for it.
        long size = Files.size(content(id));
        List<SpreadBlob> matching =
                forms.stream().filter(form -> form.getSize() == size).toList();
        if (!matching.isEmpty()) {
            Files.write(
                    Files.createDirectories(claims).resolve(id.toString()),
                    ListBlobsResponse.newBuilder().addAllBlobs(matching).build().toByteArray());
        }
        return true;
    }

    /**
     * The blobs with claims; none in a backup of an earlier release.
     *
     * @throws ExportException if a claim is not its owner's, or its blob is missing
     */
    List<Claimed> claimed() {
        List<BlobId> ids = names(claims);
        if (ids.isEmpty()) {
            return List.of();
        }
        Hash network = GenesisCodec.fromJson(export.genesis()).networkId();
        List<Claimed> all = new ArrayList<>();
        for (BlobId id : ids) {
            try {
                List<SpreadBlob> forms = ListBlobsResponse.parseFrom(Files.readAllBytes(claims.resolve(id.toString())))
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
        long size = Files.size(content(id));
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
        return "the claims of blob " + id + " in " + claims + " are damaged, or the blob is missing; use another copy";
    }

    /** The blobs that an earlier release saved without claims. */
    List<BlobId> unclaimed() {
        return ids().stream()
                .filter(id -> !Files.exists(claims.resolve(id.toString())))
                .toList();
    }

    /** Where a blob is kept. It can be larger than the heap. */
    public Path file(BlobId id) {
        return folder.resolve(id.toString());
    }

    /** Storing needs ATN, which comes from the genesis or from a credit in the account's log. */
    private Set<Hash> owners() {
        Set<Hash> owners = new TreeSet<>();
        Genesis genesis = GenesisCodec.fromJson(export.genesis());
        genesis.allocations().keySet().forEach(who -> owners.add(who.address()));
        export.processes().stream()
                .filter(process -> process.kind().equals(Kind.ACCOUNT))
                .forEach(account -> owner(genesis, account).ifPresent(owners::add));
        return owners;
    }

    private Optional<Hash> owner(Genesis genesis, ProcessId account) {

        Replay<?, ?, ?> log = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), account);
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
        return names(folder);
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
                    throw new ExportException(
                            "blob " + id + " in " + folder + " is damaged; use another copy of the spore or backup");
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
