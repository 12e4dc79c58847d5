package computer.autonet.adapter.sandbox;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A script in place of bwrap prints what Ubuntu's users report, and a file stands for the kernel's setting. */
class AppArmorTest {
    @TempDir
    Path folder;

    private AbstractThrowableAssert<?, ? extends Throwable> refusal(String setting, String output) throws IOException {
        Path script = Files.writeString(folder.resolve("real"), "#!/bin/sh\necho 'bwrap: " + output + "'; exit 1\n");
        Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(folder.resolve("bwrap"), script);
        if (!setting.equals("absent")) {
            Files.writeString(folder.resolve("setting"), setting + "\n");
        }
        return assertThatThrownBy(() -> Bubblewrap.withPrlimit(folder.toString(), "amd64", folder.resolve("setting")))
                .hasMessageStartingWith("SANDBOX_UNAVAILABLE: bubblewrap cannot start (bwrap: " + output + ")");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"setting up uid map: Permission denied", "loopback: Failed RTM_NEWADDR: Operation not permitted"
            })
    void theRestrictionIsNamedWithAProfileForTheRealProgram(String output) throws IOException {
        refusal("1", output)
                .hasMessageContainingAll(
                        "kernel.apparmor_restrict_unprivileged_userns",
                        "profile bwrap \"" + folder.toRealPath() + "/real\" flags=(unconfined) { userns, }",
                        "apparmor_parser -r /etc/apparmor.d/bwrap");
    }

    @ParameterizedTest
    @CsvSource({
        "0,setting up uid map: Permission denied",
        "absent,setting up uid map: Permission denied",
        "1,Unknown option --disable-userns"
    })
    void otherFailuresAreNotBlamedOnAppArmor(String setting, String output) throws IOException {
        refusal(setting, output).hasMessageContaining("apt install bubblewrap").hasMessageNotContaining("AppArmor");
    }
}
