package computer.autonet.adapter.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.sandbox.Bubblewrap;
import computer.autonet.base.BlobId;
import computer.autonet.base.Tables;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Packing, and what a provider refuses to unpack. */
class WorkloadPackerTest {
    private static final WorkloadSettings SETTINGS = WorkloadSettings.parse("{\"command\": [\"true\"]}");

    @TempDir
    Path folder;

    private final Map<BlobId, byte[]> blobs = new HashMap<>();

    private Path app(String name, String... files) throws IOException {
        Path app = folder.resolve(name);
        Files.createDirectories(app.resolve("lib"));
        for (String file : files) {
            Files.writeString(app.resolve(file), file.repeat(300_000));
        }
        return app;
    }

    private WorkloadManifest pack(Path app) throws IOException {
        return WorkloadPacker.pack(app, SETTINGS, blob -> blobs.put(BlobId.of(blob), blob));
    }

    private void unpack(WorkloadManifest manifest) throws IOException {
        blobs.putIfAbsent(manifest.id(), manifest.toBytes());
        var cache = new SegmentCache(folder.resolve("cache"), (id, max) -> Tables.at(blobs, id));
        cache.unpack(cache.manifest(manifest.id()), folder.resolve("out"));
    }

    private void assertRefused(WorkloadManifest manifest, String message) {
        assertThatThrownBy(() -> unpack(manifest)).hasMessageContaining(message);
        assertThat(folder.resolve("out")).doesNotExist();
    }

    @Test
    void cloud08TheSameFilesGiveTheSameManifestAndUnpackToThemselves() throws IOException {
        WorkloadManifest manifest = pack(app("one", "a", "lib/b", "z"));
        Path copy = app("two", "z", ".DS_Store", "lib/b", "a");
        Files.setLastModifiedTime(copy.resolve("a"), FileTime.fromMillis(0));
        assertThat(pack(copy).id()).isEqualTo(manifest.id());
        assertThat(copy.resolve("a").toFile().setExecutable(true)).isTrue();
        unpack(pack(copy));
        assertThat(pack(folder.resolve("out"))).isEqualTo(pack(copy)).isNotEqualTo(manifest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"the manifest", "segment 1 of the archive"})
    void cloud09OneChangedBitIsNamedAndNothingIsUnpacked(String part) throws IOException {
        WorkloadManifest manifest = pack(app("app", "lib/b"));
        BlobId id = part.equals("the manifest")
                ? manifest.id()
                : BlobId.ofHex(manifest.archive().segments().get(1));
        byte[] blob = Tables.at(blobs, id);
        blob[7] ^= 1;
        assertRefused(manifest, "TAMPERED: " + part + " from the network");
        Files.write(
                Files.createDirectories(folder.resolve("cache"))
                        .resolve(id.hash().toHex()),
                blob);
        blob[7] ^= 1;
        assertRefused(manifest, "TAMPERED: " + part + " in the cache");
        unpack(manifest);
        assertThat(pack(folder.resolve("out"))).isEqualTo(manifest);
    }

    private WorkloadManifest withFile(String path, long size, long archiveSize) throws IOException {
        WorkloadManifest good = pack(app("app", "a"));
        return new WorkloadManifest(
                good.format(),
                SETTINGS,
                List.of(good.files().get(0), new WorkloadManifest.ArchivedFile(path, size, false)),
                new WorkloadManifest.Content(archiveSize, good.archive().segments()),
                good.lazy());
    }

    @ParameterizedTest
    @ValueSource(strings = {"../x", "b/../../x", "~/x", "", "a", "a/b", "..\\x", "b\nc"})
    void aPathThatLeavesTheFolderOrCollidesIsRefused(String path) throws IOException {
        assertRefused(withFile(path.replace("~", folder.toString()), 0, 300_000), "ARCHIVE_INVALID");
    }

    @Test
    void falseSizesAreRefused() throws IOException {
        assertRefused(withFile("b", 1, 300_000), "stated size");
        assertRefused(withFile("b", -1, 299_999), "stated size");
        assertRefused(withFile("b", 1, 300_001), "stated size");
    }

    @Test
    void linksOutOfTheFolderSecretsAndHugeArchivesAreRefusedBeforeAnyUpload() throws IOException {
        Files.createSymbolicLink(app("link").resolve("x"), Files.writeString(folder.resolve("outside"), "x"));
        assertThatThrownBy(() -> pack(folder.resolve("link"))).hasMessageContaining("leaves the folder");
        assertThatThrownBy(() -> pack(app("secret", "keys.p12"))).hasMessageContaining("looks like a secret");
        assertThatThrownBy(() -> pack(app("env", "lib/.env.local"))).hasMessageContaining("looks like a secret");
        Files.createSymbolicLink(app("ignored", ".git").resolve("x"), Path.of(".git"));
        assertThatThrownBy(() -> pack(folder.resolve("ignored"))).hasMessageContaining("leads into .git");
        try (var sparse = new RandomAccessFile(app("huge").resolve("x").toFile(), "rw")) {
            sparse.setLength(WorkloadManifest.MAX_ARCHIVE_BYTES + 1);
        }
        assertThatThrownBy(() -> pack(folder.resolve("huge"))).hasMessageStartingWith("TOO_LARGE");
        assertThat(blobs).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "\"caller\": []|is unknown",
                "\"callers\": null|callers has the wrong type",
                "\"callers\": [\"acme\"]|not a full Auto ID",
                "\"memoryMiB\": 1.5|memoryMiB has the wrong type",
                "\"memoryMiB\": 1|memoryMiB is 1",
                "\"folder\": \"x\"|needs providers and callers",
                "\"command\": []|repeated key"
            })
    void aMistakeInTheSettingsIsNamed(String entry, String message) {
        assertThatThrownBy(() -> WorkloadSettings.parse("{\"command\": [\"true\"], " + entry + "}"))
                .hasMessageContaining(message);
    }

    @Test
    void withoutAWorkingBubblewrapThereIsNoSandbox() throws IOException {
        assertThatThrownBy(() -> Bubblewrap.withPrlimit(folder.toString()))
                .hasMessageContaining("apt install bubblewrap");
        assertThat(Files.writeString(folder.resolve("bwrap"), "#!/bin/sh\necho no namespaces; exit 1\n")
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        assertThatThrownBy(() -> Bubblewrap.withPrlimit(folder.toString()))
                .hasMessageStartingWith("SANDBOX_UNAVAILABLE: bubblewrap cannot start (no namespaces)");
    }
}
