package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks that are full or read-only, and folders in which nobody may write: one line that says what to do, never a trace. */
@Tag("faults")
class UnwritablePlacesTest {
    private static final long LIMIT_SECONDS = 90;

    /** Nobody makes a file there, not even root. */
    private static final String NOWHERE = "/proc/self/autonet";

    @TempDir
    private Path folder;

    private Path disk;
    private Path password;

    @BeforeEach
    void begin() throws IOException {
        disk = Files.createDirectory(folder.resolve("disk"));
        password = Files.writeString(folder.resolve("password"), "right\n");
    }

    @AfterEach
    void end() throws Exception {
        run("umount", disk.toString());
    }

    private static int run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(process.waitFor(Patience.seconds(10), TimeUnit.SECONDS)).isTrue();
        return process.exitValue();
    }

    private void mount(String options) throws Exception {
        assumeTrue(
                run("mount", "-t", "tmpfs", "-o", options, "tmpfs", disk.toString()) == 0,
                "only root may mount a small disk");
    }

    private void refused(List<String> prefix, String... arguments) throws Exception {
        Path told = folder.resolve("told.txt");
        try (Forked program = Forked.start(told, prefix, arguments)) {
            int status = program.status(LIMIT_SECONDS);
            assertThat(status).as(program.text()).isBetween(1, 3);
            assertThat(program.text())
                    .as(String.join(" ", arguments))
                    .containsPattern("(?m)^[A-Z][A-Z_]+: .+; .+$")
                    .doesNotContain("\tat ", "INTERNAL");
        }
    }

    private void tryAll(String place) throws Exception {
        tryAll(List.of(), place);
    }

    private void tryAll(List<String> prefix, String place) throws Exception {
        refused(prefix, "demo", "--rounds", "1", "--data-dir", place + "/demo");
        refused(prefix, "node", "--data-dir", place + "/node", "--gateway-port", "0", "--cluster-port", "0");
        refused(prefix, "network", "create", "--out", place + "/network", "--nodes", "a");
        refused(
                prefix,
                "key",
                "create",
                "alice",
                "--keystore",
                place + "/keys.p12",
                "--password-file",
                password.toString());
    }

    @Test
    void aFolderWithoutRights() throws Exception {
        tryAll(NOWHERE);
    }

    /** Root has the rights of an ordinary user to files once it may no longer ignore what they say. */
    private static List<String> ordinary() throws Exception {
        if (run("test", "-O", "/") != 0) {
            return List.of();
        }
        String none = "-dac_override,-dac_read_search";
        return List.of("setpriv", "--bounding-set=" + none, "--inh-caps=" + none);
    }

    private static void assumeRightsCount(List<String> prefix, Path locked) throws Exception {
        List<String> looking = new ArrayList<>(prefix);
        looking.addAll(List.of("ls", locked.toString()));
        assumeTrue(run(looking.toArray(String[]::new)) != 0, "this user may read what nobody may");
    }

    @Test
    void aFolderInWhichAnOrdinaryUserMayOnlyRead() throws Exception {
        Path locked = Files.createDirectory(folder.resolve("locked"), rights("---------"));
        assumeRightsCount(ordinary(), locked);
        tryAll(ordinary(), Files.createDirectory(folder.resolve("readable"), rights("r-xr-xr-x")) + "");
    }

    @Test
    void filesAndFoldersThatAnOrdinaryUserMayNotEvenRead() throws Exception {
        Path locked = Files.createDirectory(folder.resolve("locked"), rights("---------"));
        assumeRightsCount(ordinary(), locked);
        Path secret = Files.createFile(folder.resolve("secret"), rights("---------"));
        refused(ordinary(), "demo", "--rounds", "1", "--data-dir", locked + "/demo");
        refused(ordinary(), "node", "--config", secret + "");
        refused(ordinary(), "key", "list", "--keystore", secret + "", "--password-file", password + "");
        refused(ordinary(), "key", "list", "--keystore", locked + "/keys.p12", "--password-file", secret + "");
        refused(ordinary(), "verify", locked + "");
    }

    private static FileAttribute<?> rights(String text) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(text));
    }

    @Test
    void aDiskThatIsReadOnly() throws Exception {
        mount("size=1m,ro");
        tryAll(disk.toString());
    }

    @Test
    void aDiskThatIsFull() throws Exception {
        mount("size=1m");
        Files.write(disk.resolve("filler"), new byte[(1 << 20) - (8 << 10)]);
        tryAll(disk.toString());
    }

    /** Libraries in machine code are unpacked there, and the system refuses to load them. */
    @Test
    void aTemporaryFolderFromWhichNothingMayRun() throws Exception {
        mount("size=64m,noexec");
        List<String> there = List.of("env", "JAVA_TOOL_OPTIONS=-Djava.io.tmpdir=" + disk);
        refused(there, "demo", "--rounds", "1", "--data-dir", folder.resolve("demo") + "");
        refused(there, "node", "--data-dir", folder.resolve("node") + "");
    }

    @Test
    void aCacheFromWhichNothingMayRun() throws Exception {
        Path engine = Files.createDirectories(PyTorchTrainer.defaultCache());
        // Only this program sees the user's cache there: whoever deletes the folder of the test does not reach it.
        List<String> there = List.of(
                "unshare",
                "--mount",
                "sh",
                "-c",
                "mount --bind \"$0\" \"$1\" && mount -o remount,bind,noexec \"$1\" && export XDG_CACHE_HOME=\"$1\" && shift && exec \"$@\"",
                engine.resolve("../..").normalize().toString(),
                disk.toString());
        List<String> nothing = new ArrayList<>(there);
        nothing.add("true");
        assumeTrue(
                run(nothing.toArray(String[]::new)) == 0, "only root may mount a folder so that nothing in it may run");
        refused(there, "demo", "--rounds", "1", "--data-dir", folder.resolve("demo") + "");
    }
}
