package computer.autonet.adapter.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EtcFilesTest {
    @TempDir
    Path etc;

    private Path create(String name, String permissions) throws IOException {
        Path path = name.endsWith("/") ? Files.createDirectory(etc.resolve(name)) : Files.createFile(etc.resolve(name));
        return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }

    @Test
    void onlyWorldReadableFilesOfRuntimesAreShared() throws IOException {
        Path java = create("java-17/", "rwxr-xr-x");
        Path security = create("java-17/java.security", "rw-r--r--");
        Path password = create("java-17/jmxremote.password", "rw-------");
        create("java-17/private/", "rwx------");
        create("java-17/private/key", "rw-r--r--");
        create("hostname", "rw-r--r--");
        Files.createSymbolicLink(java.resolve("secret"), password);
        Files.createSymbolicLink(java.resolve("dangling"), etc.resolve("missing"));
        Files.createSymbolicLink(java.resolve("parent"), etc);

        assertThat(EtcFiles.shared(etc)).containsExactly(security);
    }
}
