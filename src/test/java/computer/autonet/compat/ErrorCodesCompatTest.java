package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scripts match error codes, so none is renamed or removed. */
@Tag("compat")
class ErrorCodesCompatTest {
    @ParameterizedTest
    @EnumSource(from = "V0_4")
    void everyReleasedCodeIsStillInUse(Released release) throws Exception {
        List<String> released = Files.readAllLines(release.file("error-codes.txt"));
        Set<String> current = ErrorCodes.inSources();

        assertThat(released).isNotEmpty();
        assertThat(released.stream().filter(code -> !current.contains(code)))
                .as("codes that are gone: keep them, or extend ErrorCodes if they are created in a new way")
                .isEmpty();
    }

    @Test
    void aCodeCountsWhereItIsCreatedAndNotWhereItIsCompared() {
        assertThat(ErrorCodes.inJava("""
                throw new UserError(busy ? "PORT_IN_USE" : "LISTEN_FAILED", cause, remedy);
                err.println("USAGE: name a file");
                if (e.code().equals("BUSY") || Set.of("FULL", "EXPIRED").contains(e.code())) {}
                case "TOO_LARGE", "NO_ROOM" -> variable("AUTONET_GATEWAY");
                @Option(paramLabel = "FILE")
                """)).containsExactly("PORT_IN_USE", "LISTEN_FAILED", "USAGE");
    }
}
