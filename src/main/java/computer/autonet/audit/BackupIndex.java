package computer.autonet.audit;

import com.google.protobuf.InvalidProtocolBufferException;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.ProtoParser;
import computer.autonet.codec.StateCodec;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ExportManifest;
import computer.autonet.v1.ListBlobsResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * The {@link Baseline} of an incremental backup, on disk (AUDIT-21). It is derived from the parts, so it can be deleted, and a restore
 * does not read it. Adding a part is idempotent and writes {@code head} last, so the next run repeats an interrupted addition.
 */
public final class BackupIndex implements Baseline {
    /** Smaller blobs, such as batches, get no marker; they are copied again if a later entry names them. */
    private static final long MARKED_BYTES = 16 * 1024;

    private final Path root;
    private final DecodedStates decoded = new DecodedStates();

    public BackupIndex(Path root) {
        this.root = root;
    }

    /** The number of parts, the last one's id, and its cursor in hex. */
    private List<String> head() {
        return lines(root.resolve("head"));
    }

    /** The number of parts that were added. */
    public int parts() {
        return head().isEmpty() ? 0 : Integer.parseInt(head().get(0));
    }

    @Override
    public Optional<Hash> id() {
        return head().stream().skip(1).findFirst().map(Hash::ofHex);
    }

    /** A missing file of the index may be the cause of a failure, so the next attempt rebuilds it. */
    @Override
    public List<String> verifyNext(Path part) {
        try {
            return Baseline.super.verifyNext(part);
        } catch (ExportException e) {
            throw Thread.currentThread().isInterrupted() ? e : invalidated(e);
        }
    }

    @Override
    public Bytes cursor() {
        return head().stream()
                .skip(2)
                .findFirst()
                .map(hex -> Bytes.of(HexFormat.of().parseHex(hex)))
                .orElse(Bytes.EMPTY);
    }

    @Override
    public List<ProcessId> processes() {
        return ExportFolder.list(root.resolve("states")).stream()
                .flatMap(name -> ExportFolder.process(name).stream())
                .toList();
    }

    @Override
    public Optional<ProcessState<?>> state(ProcessId process) {
        return read(stateFile(process)).map(bytes -> decoded.decode(process, bytes));
    }

    @Override
    public boolean hasBlob(BlobId id) {
        return Files.exists(root.resolve("blobs/" + id));
    }

    /** Those that were absent 1, 2, 4, 8, ... parts ago, so that blobs which are gone for good cost ever less. */
    @Override
    public Set<BlobId> retries() {
        Set<BlobId> blobs = new HashSet<>();
        int next = parts() + 1;
        for (int ago = 1; ago < next; ago *= 2) {
            lines(root.resolve("absent/" + (next - ago))).forEach(id -> blobs.add(BlobId.ofHex(id)));
        }
        return blobs;
    }

    @Override
    public Set<Hash> owners() {
        return lines(root.resolve("owners")).stream().map(Hash::ofHex).collect(Collectors.toSet());
    }

    @Override
    public List<BlobId> files() {
        return ExportFolder.list(root.resolve("claims")).stream()
                .filter(name -> name.matches("[0-9a-f]{64}"))
                .map(BlobId::ofHex)
                .toList();
    }

    @Override
    public Optional<ListBlobsResponse> claims(BlobId file) {
        Path claims = root.resolve("claims/" + file);
        Optional<byte[]> bytes = read(claims);
        try {
            return bytes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(ProtoParser.parse(ListBlobsResponse.parser(), bytes.get()));
        } catch (InvalidProtocolBufferException e) {
            throw damaged(claims);
        }
    }

    /**
     * Empties the index unless it describes the first parts of this backup.
     *
     * @param ids gives the id of a part by its number, from 1 to {@code count}
     */
    public void resetUnlessOf(int count, IntFunction<Hash> ids) throws IOException {
        int parts = parts();
        List<String> begun = lines(root.resolve("begun"));
        // An interrupted addition has left traces of its part, which must still be the next one.
        if (parts == 0
                || parts > count
                || !id().equals(Optional.of(ids.apply(parts)))
                || !(begun.equals(head().subList(1, 2))
                        || (parts < count
                                && begun.equals(List.of(ids.apply(parts + 1).toHex()))))) {
            delete();
        }
    }

    public void delete() throws IOException {
        decoded.clear();
        Files.deleteIfExists(root.resolve("head"));
        Folders.delete(root);
    }

    /**
     * Adds the next part, after it has its final name.
     *
     * @param cursor of its exporter; the current one if that is not known
     * @param beforeWrite is told the size of each state, and throws to prevent writing it
     */
    public void add(Path folder, Bytes cursor, LongConsumer beforeWrite) throws IOException {
        var part = new ExportFolder(folder);
        ExportManifest manifest = ExportParts.manifest(part);
        if (!manifest.getPrevious().equals(id().map(Hash::toHex).orElse(""))) {
            throw ExportParts.notFollowing(folder);
        }
        Folders.createPrivate(root);
        for (String sub : List.of("states", "blobs", "claims", "absent")) {
            Files.createDirectories(root.resolve(sub));
        }
        String id = part.id().toHex();
        write(root.resolve("begun"), List.of(id));
        addStates(part, manifest, beforeWrite);
        decoded.clear();
        for (String blob : manifest.getBlobsList()) {
            if (part.blobFile(BlobId.ofHex(blob)).toFile().length() >= MARKED_BYTES) {
                Files.write(root.resolve("blobs/" + blob), new byte[0]);
            }
        }
        var stored = new StoredBlobs(folder);
        for (BlobId file : stored.withClaims()) {
            if (stored.isReleased(file)) {
                Files.deleteIfExists(root.resolve("claims/" + file));
            } else {
                write(root.resolve("claims/" + file), Files.readAllBytes(stored.claimsFile(file)));
            }
        }
        WholeFile.sync(root.resolve("claims"));
        int number = parts() + 1;
        if (manifest.getAbsentBlobsCount() > 0) {
            write(root.resolve("absent/" + number), manifest.getAbsentBlobsList());
        }
        write(root.resolve("head"), List.of(String.valueOf(number), id, cursor.toHex()));
    }

    private void addStates(ExportFolder part, ExportManifest manifest, LongConsumer beforeWrite) throws IOException {
        Genesis genesis = GenesisCodec.fromJson(part.genesis());
        Set<Hash> owners = new TreeSet<>(owners());
        for (ExportManifest.ExportedProcess log : manifest.getProcessesList()) {
            ProcessId process = ProcessId.parse(log.getProcess());
            Replay<?, ?, ?> replay = Replay.of(genesis, LawSchedule.unchanged(genesis.law()), process);
            if (log.getFirstSlot() > 0) {
                replay.from(state(process).orElseThrow(() -> damaged(stateFile(process))));
            }
            if (replay.state().nextSlot() < log.getEntries()) {
                follow(part, log, replay);
                Bytes state = StateCodec.encode(replay.state());
                beforeWrite.accept(state.size());
                write(stateFile(process), state.toArray());
            }
            if (replay.state().domain() instanceof AccountState account) {
                account.owner().ifPresent(owners::add);
            }
        }
        owners.removeIf(owner -> Files.exists(stateFile(new ProcessId(Kind.PROJECT, owner))));
        write(root.resolve("owners"), owners.stream().map(Hash::toHex).toList());
    }

    private static void follow(ExportFolder part, ExportManifest.ExportedProcess log, Replay<?, ?, ?> replay) {
        ProcessId process = replay.state().id();
        String damaged = part.log(process) + " is damaged; take it from another copy, or start a new backup";
        try {
            part.forEachEntry(process, replay::follow);
        } catch (CorruptEntryException e) {
            throw new ExportException(damaged, e);
        }
        if (!StateCodec.root(replay.state()).toHex().equals(log.getStateRoot())) {
            throw new ExportException(damaged);
        }
    }

    private Path stateFile(ProcessId process) {
        return root.resolve("states").resolve(ExportFolder.fileName(process));
    }

    private static void write(Path file, List<String> lines) throws IOException {
        write(file, String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
    }

    private static void write(Path file, byte[] content) throws IOException {
        WholeFile.replace(file, ByteBuffer.wrap(Hash.digest(content).toArray()), ByteBuffer.wrap(content));
    }

    private List<String> lines(Path file) {
        return read(file)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).lines().toList())
                .orElse(List.of());
    }

    private Optional<byte[]> read(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            byte[] content = Arrays.copyOfRange(bytes, Math.min(Hash.SIZE, bytes.length), bytes.length);
            if (!Hash.digest(content).equals(Hash.of(Arrays.copyOf(bytes, Hash.SIZE)))) {
                throw damaged(file);
            }
            return Optional.of(content);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new ExportException(IoFailure.of(e, file).toString(), e);
        }
    }

    private ExportException damaged(Path file) {
        return invalidated(new ExportException(file + " is damaged; the next attempt rebuilds this index"));
    }

    private ExportException invalidated(ExportException reason) {
        try {
            Files.deleteIfExists(root.resolve("head"));
            return reason;
        } catch (IOException e) {
            return ExportException.unwritable(root, e);
        }
    }
}
