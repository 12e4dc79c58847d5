package computer.autonet.adapter.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.port.workload.Sandbox;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TestWorkloads;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real programs in the real sandbox, with a workload's default limits. */
@Tag("integration")
class BubblewrapTest {
    @TempDir
    Path app;

    private List<String> run(String... command) throws Exception {
        Process process = TestWorkloads.sandbox()
                .start(new Sandbox.Launch(List.of(command), Map.of(Sandbox.APP, app), 256 << 20, 64, 1));
        try {
            assertThat(process.waitFor(Patience.seconds(15), TimeUnit.SECONDS)).isTrue();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.exitValue()).as(output).isZero();
            return output.lines().toList();
        } finally {
            process.destroyForcibly();
        }
    }

    private List<String> python(String script) throws Exception {
        Files.writeString(app.resolve("main.py"), script);
        return run("python3", "main.py");
    }

    /** The other tests are skipped if the sandbox does not start, even if its own filter or arguments are the cause. */
    @Test
    void theSandboxStartsWhereverPlainBubblewrapDoes() throws Exception {
        assumeTrue(SeccompFilter.of(System.getProperty("os.arch")).isPresent(), "this CPU has no filter");
        String plain = "bwrap --unshare-all --unshare-user --disable-userns --ro-bind / / --proc /proc --dev /dev"
                + " prlimit --core=0 true >/dev/null 2>&1; echo $?";
        assumeTrue(Subprocess.output(List.of("sh", "-c", plain)).equals("0\n"), "bubblewrap does not work here");
        assertThat(Bubblewrap.withPrlimit(System.getenv().getOrDefault("PATH", ""))
                        .hasCgroups())
                .isFalse();
    }

    @Test
    void pythonRunsProcessPools() throws Exception {
        assertThat(python("""
        import multiprocessing
        if __name__ == '__main__':
            for method in 'fork', 'spawn', 'forkserver':
                with multiprocessing.get_context(method).Pool(2) as pool:
                    print(pool.map(abs, [-1, -2]))
        """)).containsExactly("[1, 2]", "[1, 2]", "[1, 2]");
    }

    @Test
    void pythonKnowsItsUserAndNoneOfTheHosts() throws Exception {
        assertThat(python("""
        import getpass, grp, os, pwd
        print(getpass.getuser(), grp.getgrgid(os.getgid()).gr_name, len(pwd.getpwall()))
        """)).containsExactly("nobody nogroup 1");
    }

    @Test
    void pythonReachesItsOwnListenerByName() throws Exception {
        assertThat(python("""
        import socket
        with socket.create_server(('localhost', 0)) as server:
            socket.create_connection(('localhost', server.getsockname()[1]), 5).sendall(b'hello')
            print(server.accept()[0].recv(5).decode(), socket.gethostbyname(socket.gethostname()))
        """)).containsExactly("hello 127.0.0.1");
    }

    @Test
    void cloud10SharedMemoryIsBoundedAndTheRestStaysReadOnly() throws Exception {
        assertThat(python("""
        import errno, os, sys
        for path, size in ('/dev/shm/a', 60), ('/dev/shm/b', 5), ('/dev/a', 1), ('/etc/a', 1):
            try:
                with open(path, 'wb') as file:
                    file.write(bytes(size << 20))
                print('written')
            except OSError as error:
                print(errno.errorcode[error.errno])
        print(os.access('/etc/passwd', os.W_OK), repr(sys.stdin.read()))
        print([fd for fd in range(3, 10) if os.path.exists(f'/proc/self/fd/{fd}')])
        """)).containsExactly("written", "ENOSPC", "EROFS", "EROFS", "False ''", "[]");
    }

    @Test
    void javaFindsItsSecurityConfigurationItsUserAndItsHost() throws Exception {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java").toRealPath();
        assumeTrue(java.startsWith("/usr"), "the JDK is not under /usr, so the sandbox does not have it");
        Files.writeString(app.resolve("Main.java"), """
        public class Main {
            public static void main(String[] arguments) throws Exception {
                System.out.println(java.util.UUID.randomUUID().version());
                System.out.println(javax.crypto.Cipher.getInstance("AES/GCM/NoPadding").getBlockSize());
                System.out.println(javax.net.ssl.SSLContext.getDefault().getProtocol());
                System.out.println(System.getProperty("user.name") + " " + java.net.InetAddress.getLocalHost());
                System.out.println(new ProcessBuilder("true").start().waitFor());
            }
        }
        """);
        assertThat(run(java.toString(), "-Xmx128m", "-XX:ActiveProcessorCount=1", "Main.java"))
                .containsExactly("4", "16", "Default", "nobody workload/127.0.0.1", "0");
    }

    /** Each call changes nothing. Without the filter the first succeeds, and the others fail with other errors. */
    @Test
    void cloud10AFilteredCallGetsTheFiltersError() throws Exception {
        assertThat(python("""
        import ctypes, errno, re, socket
        libc = ctypes.CDLL(None, use_errno=True)
        def show(result):
            print(errno.errorcode[ctypes.get_errno()] if result < 0 else 'allowed')
        show(libc.unshare(0))
        show(libc.syscall(425, 0, None))  # io_uring_setup
        show(libc.syscall(435, None, 0))  # clone3
        show(libc.socket(socket.AF_PACKET, socket.SOCK_RAW, 0))
        for process in '1', 'self':
            print(re.search(r'Seccomp:\\s(\\d)', open(f'/proc/{process}/status').read())[1])
        """)).containsExactly("EPERM", "EPERM", "ENOSYS", "EAFNOSUPPORT", "2", "2");
    }

    @Test
    void cloud10A32BitCallEndsTheProcess() throws Exception {
        TestWorkloads.sandbox();
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "the test needs x86-64");
        String getpid = """
        import ctypes, mmap, os
        code = mmap.mmap(-1, 4096, prot=mmap.PROT_READ | mmap.PROT_WRITE | mmap.PROT_EXEC)
        code.write(bytes.fromhex('b814000000 cd80 c3'))  # mov eax, 20; int 0x80; ret
        if os.fork() == 0:
            ctypes.CFUNCTYPE(ctypes.c_int)(ctypes.addressof(ctypes.c_char.from_buffer(code)))()
            os._exit(0)
        print(os.waitstatus_to_exitcode(os.wait()[1]))
        """;
        assumeTrue(
                Subprocess.output(List.of("prlimit", "--core=0", "/usr/bin/python3", "-c", getpid))
                        .equals("0\n"),
                "this kernel has no 32-bit calls");
        assertThat(python(getpid)).as("killed by SIGSYS").containsExactly("-31");
    }
}
