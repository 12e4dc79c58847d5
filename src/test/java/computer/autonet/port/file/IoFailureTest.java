package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IoFailureTest {
    @ParameterizedTest
    @CsvSource({
        "No space left on device,disk is full,free some space",
        "Read-only file system,read-only,mount it writable",
        "Device or resource busy,mount point,mount the folder",
        "Too many open files,files are open,ulimit -n",
        "Permission denied,denied,permissions",
        "Stale file handle,Stale file handle,repeat"
    })
    void cli11EachCauseHasItsOwnRemedy(String system, String cause, String remedy) {
        for (IOException thrown :
                List.of(new IOException(system), new IOException(new FileSystemException("keys.new", null, system)))) {
            IoFailure failure = IoFailure.of(thrown, Path.of("keys"));
            assertThat(failure.cause()).startsWith("keys: ").contains(cause).doesNotContain("java", "keys.new");
            assertThat(failure.remedy()).contains(remedy);
        }
    }

    @Test
    void networkFailuresHaveNoJavaNames() {
        assertThat(IoFailure.reason(new ConnectException())).isEqualTo("no connection could be made");
        assertThat(IoFailure.reason(new IOException("PKIX failed: sun.security.PathException: no path")))
                .isEqualTo("PKIX failed: no path");
    }
}
