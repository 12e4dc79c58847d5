package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.port.file.IoFailure;
import computer.autonet.testkit.SlowPhases;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** An export as one file, with and without what it names. */
class SporeTest extends Exported {
    private static final List<HostPort> SEEDS = List.of(new HostPort("seed.example", 9090));

    /** A node that has lost something, or made something up. */
    private static final class Poor extends RelayedLogs {
        private final BiFunction<List<Bytes>, Long, List<Bytes>> change;
        private final boolean blobs;

        Poor(LogSource rich, BiFunction<List<Bytes>, Long, List<Bytes>> change, boolean blobs) {
            super(rich);
            this.change = change;
            this.blobs = blobs;
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            return change.apply(super.entries(process, fromSlot), fromSlot);
        }

        @Override
        public Optional<byte[]> blob(BlobId id) {
            return blobs ? super.blob(id) : Optional.of(new byte[1]);
        }
    }

    private Path spore(boolean whole) {
        Path file = temp.resolve("network.spore");
        Spore.write(folder, file, SEEDS, "ab", whole);
        return file;
    }

    @Test
    void audit13WhatIsMissingIsFetchedAndHoldsBitByBit() throws IOException {
        Path file = spore(false);
        assertThat(Files.size(file)).isLessThan(20_000);
        Path grown = temp.resolve("grown");
        Spore first = Spore.open(file, grown);
        assertThat(first.seeds()).isEqualTo(SEEDS);
        assertThat(first.program()).contains("ab");
        assertThat(first.isWhole()).isFalse();

        assertThatThrownBy(() -> first.fetch(
                        new Poor(scene.network, (all, from) -> from == 0 ? all.subList(0, 1) : List.of(), true)))
                .hasMessageContaining("it has 1 of the");
        assertThatThrownBy(() -> first.fetch(new Poor(
                        scene.network,
                        (all, from) -> {
                            var turned = new ArrayList<>(all);
                            Collections.reverse(turned);
                            return turned;
                        },
                        true)))
                .hasMessageContaining("another history");
        assertThatThrownBy(() -> first.fetch(new Poor(
                        scene.network, (all, from) -> Collections.nCopies(all.size(), all.get(all.size() - 1)), true)))
                .as("only the last one is right")
                .hasMessageContaining("another history");
        assertThatThrownBy(() -> first.fetch(new Poor(
                        scene.network, (all, from) -> Collections.nCopies(all.size(), Bytes.ofHex("00")), true)))
                .hasMessageContaining("another history");
        assertThatThrownBy(() -> first.fetch(new Poor(scene.network, (all, from) -> all, false)))
                .hasMessageContaining("it does not have blob");
        // An entry was being written when the machine went down.
        Path log = grown.resolve(folder.relativize(log(account(0))));
        Files.write(log, Arrays.copyOf(Files.readAllBytes(log), (int) Files.size(log) - 1));

        Spore again = Spore.open(file, grown);
        again.fetch(scene.network);
        assertThat(again.isWhole()).isTrue();
        assertThat(new Verifier(new ExportFolder(grown)).verify().problem()).isEmpty();
        assertThat(again.backup().id()).isEqualTo(Backup.open(folder).id());
    }

    @Test
    void cli23EachPhaseOfASporeHasATimeLeft() {
        try (var phases = new SlowPhases()) {
            Spore spore = Spore.open(spore(false), temp.resolve("grown"));
            spore.fetch(scene.network);
            spore.backup().forEachBlob(blob -> {});
            assertThat(phases.completed())
                    .contains(
                            "packing the spore",
                            "unpacking the spore",
                            "fetching the logs",
                            "fetching",
                            "replaying",
                            "restoring");
        }
    }

    @Test
    void audit13AManifestWithLogsOrBlobsThatCannotBeIsRefused() throws IOException {
        Path file = temp.resolve("evil.spore");
        for (String manifest : List.of(
                "{", "{\"processes\": [{\"process\": \"account:../escaped\"}]}", "{\"blobs\": [\"../escaped\"]}")) {
            try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
                zip.putNextEntry(new ZipEntry("spore.json"));
                zip.write("{\"format\": 1}".getBytes(StandardCharsets.UTF_8));
                zip.putNextEntry(new ZipEntry("manifest.json"));
                zip.write(manifest.getBytes(StandardCharsets.UTF_8));
            }
            assertThatThrownBy(() -> Spore.open(file, temp.resolve("evil " + manifest.length())))
                    .as(manifest)
                    .isInstanceOf(ExportException.class)
                    .hasMessageContaining("is not a spore");
        }
    }

    @Test
    void audit13AWholeOneNeedsNobody() {
        Spore spore = Spore.open(spore(true), temp.resolve("grown"));
        assertThat(spore.isWhole()).isTrue();
        assertThat(spore.backup().entries()).isEqualTo(Backup.open(folder).entries());
    }

    @Test
    void audit13WhatIsNoSporeIsRefusedAndWritesNothingElsewhere() throws IOException {
        Path file = temp.resolve("evil.spore");
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String name : List.of("spore.json", "manifest.json", "log/../../escaped")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("{\"format\": 1}".getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThatThrownBy(() -> Spore.open(file, temp.resolve("evil")))
                .isInstanceOf(ExportException.class)
                .hasMessageContaining("other files than an export");
        assertThat(temp.resolve("escaped")).doesNotExist();
        try (var zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (String name : List.of("spore.json", "manifest.json")) {
                zip.putNextEntry(new ZipEntry(name));
                zip.write("{\"format\": 1, \"seeds\": [\"nowhere\"]}".getBytes(StandardCharsets.UTF_8));
            }
        }
        assertThatThrownBy(() -> Spore.open(file, temp.resolve("evil"))).hasMessageContaining("an invalid gateway");
        Files.writeString(file, "no zip");
        assertThatThrownBy(() -> Spore.open(file, temp.resolve("evil"))).hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> Spore.open(temp.resolve("absent"), temp.resolve("none")))
                .hasMessageContaining("cannot be read: " + IoFailure.reason(new NoSuchFileException("absent")));
        Path used = Files.createDirectories(temp.resolve("used"));
        Files.writeString(used.resolve("mine"), "");
        assertThatThrownBy(() -> Spore.open(spore(true), used)).hasMessageContaining("is not empty");
    }
}
