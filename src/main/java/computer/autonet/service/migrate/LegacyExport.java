package computer.autonet.service.migrate;

import com.google.protobuf.util.JsonFormat;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.ProtoParser;
import computer.autonet.terminal.TextFile;
import computer.autonet.v1.ExportManifest;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/** An export of the earlier release. The archive of a migration has the same layout (MIGRATE-05). */
record LegacyExport(Path folder, LegacyGenesis genesis, Optional<Path> networkFolder) implements LegacySource {
    static final String MANIFEST = "manifest.json";
    static final String GENESIS = "genesis.json";

    /** The earlier release's own limit. */
    private static final int MAX_ENTRY_BYTES = 16 << 20;

    static LegacyExport open(Path folder, Optional<Path> genesisFile) throws IOException {
        String json = TextFile.read(folder.resolve(GENESIS));
        if (!GenesisCodec.isOfEarlierRelease(json)) {
            // A damaged file throws here, so that it is not called current.
            var unused = GenesisCodec.fromJson(json);
            throw LegacySource.alreadyCurrent(folder);
        }
        LegacyGenesis genesis = LegacyGenesis.parse(json);
        if (genesisFile.isPresent()
                && LegacyGenesis.read(genesisFile.get(), genesis.networkId()).isEmpty()) {
            throw LegacySource.otherNetwork(genesisFile.get(), genesis.networkId());
        }
        return new LegacyExport(
                folder, genesis, genesisFile.map(file -> file.toAbsolutePath().getParent()));
    }

    /** Copies the logs and blobs of a source into a new folder. */
    static LegacyExport write(LegacySource source, ExportManifest manifest, Path folder) throws IOException {
        Path logs = Files.createDirectories(folder.resolve("log"));
        source.forEachEntry(entry -> {
            String name = LegacyMessage.parse("Entry", entry)
                    .process("process")
                    .toString()
                    .replace(':', '-');
            byte[] framed = ByteBuffer.allocate(Integer.BYTES + entry.length)
                    .putInt(entry.length)
                    .put(entry)
                    .array();
            Files.write(logs.resolve(name), framed, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        });
        Path blobs = Files.createDirectories(folder.resolve("blobs"));
        for (Path blob : source.blobs()) {
            Files.copy(blob, blobs.resolve(blob.getFileName()));
        }
        Files.writeString(folder.resolve(GENESIS), source.genesis().json());
        Files.writeString(folder.resolve(MANIFEST), JsonFormat.printer().print(manifest) + "\n");
        Files.write(folder.resolve("schema.binpb"), LegacyMessage.schema());
        return new LegacyExport(folder, source.genesis(), Optional.empty());
    }

    @Override
    public Optional<ExportManifest> manifest() throws IOException {
        LegacyMessage read = LegacyMessage.parseJson("ExportManifest", TextFile.read(folder.resolve(MANIFEST)));
        return Optional.of(
                ProtoParser.parse(ExportManifest.parser(), read.message().toByteString()));
    }

    @Override
    public List<Path> blobs() throws IOException {
        return LegacySource.list(folder.resolve("blobs"));
    }

    @Override
    public void forEachEntry(EntrySink sink) throws IOException {
        for (Path log : LegacySource.list(folder.resolve("log"))) {
            try (InputStream in = new BufferedInputStream(Files.newInputStream(log))) {
                for (byte[] prefix = in.readNBytes(Integer.BYTES);
                        prefix.length > 0;
                        prefix = in.readNBytes(Integer.BYTES)) {
                    int length = prefix.length < Integer.BYTES
                            ? 0
                            : ByteBuffer.wrap(prefix).getInt();
                    if (length < 1 || length > MAX_ENTRY_BYTES) {
                        throw new IllegalArgumentException(log + " has an invalid entry length");
                    }
                    byte[] entry = in.readNBytes(length);
                    if (entry.length < length) {
                        throw new IllegalArgumentException(log + " ends within an entry");
                    }
                    sink.accept(entry);
                }
            }
        }
    }

    @Override
    public void close() {}
}
