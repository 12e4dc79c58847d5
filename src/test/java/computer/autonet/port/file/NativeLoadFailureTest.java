package computer.autonet.port.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NativeLoadFailureTest {
    private static final String FOLDER = "use another folder";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "/lib64/libc.so.6: version `GLIBC_2.32' not found (required by /c/a.so)|glibc 2.34 or later|false",
                "/lib64/libstdc++.so.6: version `GLIBCXX_3.4.26' not found|too old for GLIBCXX_3.4.26|false",
                "Error loading shared library ld-linux-x86-64.so.2: No such file or directory|musl|false",
                "libstdc++.so.6: cannot open shared object file: No such file or directory|provides libstdc++.so.6|false",
                "/c/a.so: failed to map segment from shared object|another folder|true",
                "/c/a.so: invalid ELF header|glibc 2.34 or later|true"
            })
    void theLoadersMessageIsShownWithAdviceThatFits(String loader, String advice, boolean namesFolder) {
        var wrapped = new IllegalStateException("no engine", new UnsatisfiedLinkError("/c/a.so: " + loader + "\nmore"));
        NativeLoadFailure failure = NativeLoadFailure.of(wrapped, FOLDER);
        assertThat(failure.cause()).isEqualTo("/c/a.so: " + loader);
        assertThat(failure.remedy()).contains(advice);
        assertThat(failure.remedy().contains(FOLDER)).isEqualTo(namesFolder);
    }

    @Test
    void aFailureToUnpackIsBlamedOnTheFolder() {
        assertThat(NativeLoadFailure.of(new IllegalStateException(new AccessDeniedException("/c")), FOLDER))
                .isEqualTo(new NativeLoadFailure("/c: access is denied", FOLDER));
    }
}
