package computer.autonet.adapter.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.WorkStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkFolderTest {
    @TempDir
    private Path folder;

    @Test
    void work07WhatWasFirstSavedStaysAndOutlivesItsWriter() {
        new WorkFolder(folder).save("update-1", new byte[] {1, 2});
        new WorkFolder(folder).save("update-1", new byte[] {3});
        assertThat(new WorkFolder(folder).load("update-1")).hasValue(new byte[] {1, 2});
        assertThat(new WorkFolder(folder).load("update-2")).isEmpty();
    }

    @Test
    void onlySoManyFilesAreKeptAndNoDraftIsLeft() throws Exception {
        var store = new WorkFolder(folder, 64);
        for (int i = 0; i < 69; i++) {
            store.save("update-" + i, new byte[] {1});
        }
        try (var files = Files.list(folder)) {
            assertThat(files.map(p -> p.getFileName().toString())).hasSize(64).allMatch(name -> name.endsWith(".work"));
        }
    }

    /** WORK-07: the folder is that of all participants of a node, and a node has a hundred projects. */
    @Test
    void threeSolversInAHundredProjectsFindWhatTheySealed() {
        var store = new WorkFolder(folder);
        for (int i = 0; i < 300; i++) {
            store.save("update-" + i, new byte[] {(byte) i});
        }
        for (int i = 0; i < 300; i++) {
            assertThat(store.load("update-" + i)).hasValue(new byte[] {(byte) i});
        }
    }

    @Test
    void aKeyThatWouldLeaveTheFolderIsRefused() {
        assertThatThrownBy(() -> new WorkFolder(folder).load("../key"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("dashes");
    }

    @Test
    void tracePointsEvictOnlyOneAnother(@TempDir Path empty) {
        var store = new WorkFolder(empty, 1);
        store.save("update", new byte[1]);
        store.save(WorkStore.TRACE_PREFIX + 1, new byte[1]);
        store.save(WorkStore.TRACE_PREFIX + 2, new byte[1]);

        assertThat(store.load("update")).isPresent();
        assertThat(store.load(WorkStore.TRACE_PREFIX + 1)).isEmpty();
    }

    private static ProcessId project(String name) {
        return new ProcessId(Kind.PROJECT, Hash.digest(name));
    }

    @Test
    void retain10TheSizeLimitEvictsEndedProjectsAndThenOldWorkButNoDataInUse(@TempDir Path empty) throws Exception {
        var store = new WorkFolder(empty, 100, 300);
        WorkStore running = store.forProject(project("running"));
        for (String key : List.of("blob-data", "update-1")) {
            running.save(key, new byte[100]);
            Files.setLastModifiedTime(empty.resolve(key + ".work"), FileTime.fromMillis(0));
        }
        store.forProject(project("ended")).save("blob-base", new byte[100]);
        assertThat(store.freeBytes()).isEqualTo(100);
        store.release(project("ended"));
        assertThat(store.freeBytes()).isEqualTo(200);

        running.save("update-2", new byte[100]);
        assertThat(empty.toFile().list()).containsOnly("projects", "blob-data.work", "update-1.work", "update-2.work");
        running.save("update-3", new byte[150]);
        assertThat(empty.toFile().list()).containsOnly("projects", "blob-data.work", "update-2.work", "update-3.work");
        assertThatThrownBy(() -> WorkFolder.bounded(empty, 1 << 30)).hasMessageContaining("2GiB");
    }

    @Test
    void retain11ErasingIncludesDraftsAndSparesWhatAnotherProjectUses(@TempDir Path empty) throws Exception {
        var store = new WorkFolder(empty);
        store.forProject(project("a")).save("update", new byte[1]);
        store.forProject(project("a")).save("blob-shared", new byte[1]);
        Files.writeString(empty.resolve("update.123.work-draft"), "left by a crash");
        Files.writeString(empty.resolve("update.1.tmp"), "the user's own");
        assertThat(store.forProject(project("b")).load("blob-shared")).isPresent();

        new WorkFolder(empty).erase(project("a"));
        assertThat(empty.toFile().list()).containsOnly("projects", "blob-shared.work", "update.1.tmp");
        store.erase(project("b"));
        assertThat(empty.toFile().list()).containsOnly("projects", "update.1.tmp");
    }

    @Test
    void removingDraftsKeepsFinishedWork(@TempDir Path root) throws IOException {
        var store = new WorkFolder(root);
        store.save("secret", new byte[] {1});
        Path draft = Files.createFile(root.resolve("secret.1.work-draft"));
        store.removeDrafts();
        assertThat(draft).doesNotExist();
        assertThat(store.load("secret")).isPresent();
    }
}
