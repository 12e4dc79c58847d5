package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JOIN-11: several workers use one {@code --work-dir}. */
class SharedWorkFolderTest {
    private static final List<Hash> IDS =
            Stream.of("a", "b", "c", "d").map(Hash::digest).toList();

    @TempDir
    private Path folder;

    @Test
    void join11WorkersThatWriteAtOnceNeitherFailNorSeeAPartialFile() throws Exception {
        var threads = Executors.newFixedThreadPool(IDS.size());
        try {
            for (Future<Void> worker :
                    threads.invokeAll(IDS.stream().map(this::worker).toList())) {
                worker.get();
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("certificate");
    }

    private Callable<Void> worker(Hash id) {
        var certificate = new KnownCertificate(folder);
        return () -> {
            for (int i = 0; i < 25; i++) {
                certificate.write(id);
                assertThat(IDS).contains(certificate.read().orElseThrow());
            }
            return null;
        };
    }

    @Test
    void join11ADraftIsRemovedOnlyLongAfterItsWriterCrashed() throws IOException {
        Path abandoned = Files.createFile(folder.resolve("certificate." + UUID.randomUUID() + ".new"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1_000));
        Path inUse = Files.createFile(folder.resolve("certificate." + UUID.randomUUID() + ".new"));

        new KnownCertificate(folder).write(IDS.get(0));

        assertThat(abandoned).doesNotExist();
        assertThat(inUse).exists();
    }
}
