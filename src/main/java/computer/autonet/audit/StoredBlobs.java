package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** The blobs that users have stored and no log names, which a whole spore carries as {@code stored/HEX} (AUDIT-13). */
public final class StoredBlobs {
    private final ExportFolder export;
    private final Path folder;

    public StoredBlobs(Path export) {
        this.export = new ExportFolder(export);
        this.folder = export.resolve("stored");
    }

    /**
     * The blobs of all account owners that the export lacks.
     *
     * @param storedBy the blobs that the network stores for an address
     */
    public Set<BlobId> wanted(Function<Hash, List<BlobId>> storedBy) {
        Set<BlobId> wanted = new TreeSet<>();
        owners().forEach(owner -> wanted.addAll(storedBy.apply(owner)));
        export.blobs().forEach(name -> wanted.remove(BlobId.ofHex(name)));
        return wanted;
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
                            "blob " + id + " in " + folder + " is damaged; use another copy of the spore");
                }

            } catch (IOException e) {
                throw unreadable(e);
            }
        }
    }

    private ExportException unreadable(IOException cause) {
        return new ExportException(folder + " cannot be read: " + cause.getMessage(), cause);
    }
}
