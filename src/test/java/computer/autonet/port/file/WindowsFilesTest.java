package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The rules for Windows, on a simulated disk without links or modes. */
class WindowsFilesTest {
    private final FileSystem disk = Jimfs.newFileSystem(Configuration.windows().toBuilder()
            .setAttributeViews("basic", "acl")
            .setSupportedFeatures()
            .build());

    private static List<AclEntry> acl(Path path) throws IOException {
        return Files.getFileAttributeView(path, AclFileAttributeView.class).getAcl();
    }

    @Test
    void pathsSortAsOnLinux() {
        List<String> names = List.of("cat2/a", "cat/b", "cat/B2", "Dog/a", "cat-x/a", "cat_/a", "caté/a");

        assertThat(names.stream().map(disk::getPath).sorted(PathNames::compare).map(PathNames::portable))
                .containsExactly("Dog/a", "cat-x/a", "cat/B2", "cat/b", "cat2/a", "cat_/a", "caté/a");
    }

    @Test
    void namesThatWindowsForbidsAreRecognised() {
        assertThat(List.of("a/12:30.png", "AUX.png", "a/nul", "con/a", "cat./a", "a ", "a?", ".../a"))
                .noneMatch(PathNames::isValidOnWindows);
        assertThat(List.of("./a.png", "console/aux2.png", "a b/.c", "bacon.png"))
                .allMatch(PathNames::isValidOnWindows);
        assertThat(PathNames.existing("a\0b")).isEmpty();
        assertThat(PathNames.isInUnknownHome(disk.getPath("C:\\Users"))).isFalse();
        assertThat(PathNames.isInUnknownHome(Path.of("?/.autonet"))).isTrue();
    }

    @Test
    void aPrivateFileAdmitsOnlyItsUserAndItsReplacementToo() throws IOException {
        Path key = Files.createFile(disk.getPath("key"));
        Path draft = Files.createFile(disk.getPath("draft"));

        FileAccess.makePrivate(key, false);
        FileAccess.copy(key, draft);

        assertThat(acl(key))
                .extracting(entry -> entry.principal().getName())
                .containsExactly(System.getProperty("user.name"));
        assertThat(acl(key)).isEqualTo(acl(draft)).isEqualTo(WholeFile.ownerOnly(key)[0].value());
    }

    @Test
    void withoutModesAScriptIsExecutable() throws IOException {
        assertThat(FileAccess.isExecutable(Files.writeString(disk.getPath("run"), "#!/bin/sh")))
                .isTrue();
        assertThat(FileAccess.isExecutable(Files.writeString(disk.getPath("notes"), "#")))
                .isFalse();
    }

    @Test
    void withoutLinksAFileIsCopied() throws IOException {
        Path original = Files.writeString(disk.getPath("blob"), "weights");

        assertThat(Folders.link(disk.getPath("model"), original)).hasContent("weights");
    }

    @Test
    void onlyABusyFileIsRetriedAndOnlyUpToTheLimit() throws IOException {
        var denied = new AccessDeniedException("a");
        Queue<IOException> failures = new ArrayDeque<>(List.of(denied, new FileSystemException("a")));
        Renames.Change change = () -> {
            if (!failures.isEmpty()) {
                throw failures.remove();
            }
        };

        Renames.retry(2, change);
        assertThat(failures).isEmpty();
        failures.addAll(List.of(denied, denied, denied, new NoSuchFileException("a")));
        assertThatThrownBy(() -> Renames.retry(2, change)).isSameAs(denied);
        assertThatThrownBy(() -> Renames.retry(2, change)).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void adviceFitsTheSystem() {
        var failure = new UnsatisfiedLinkError("tokenizers.dll: Can't find dependent libraries");

        assertThat(NativeLoadFailure.of(failure, "", OperatingSystem.WINDOWS).remedy())
                .contains("Windows 10")
                .doesNotContain("glibc");
        assertThatThrownBy(() -> OperatingSystem.WINDOWS.requireLinux("the sandbox"))
                .hasMessageContainingAll("LINUX_REQUIRED", "WSL");
    }
}
