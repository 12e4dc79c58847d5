package computer.autonet.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.support.DaemonThreads;
import computer.autonet.support.OperatingSystem;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes arguments, output and the end of the process behave alike on all systems, from the properties that a launcher sets. */
final class LauncherContract {
    /** The exit status after SIGTERM. */
    private static final int TERMINATED = 143;

    /** Bounds the shutdown hooks of a process that nobody can interrupt any more. */
    private static final long STOP_SECONDS = 30;

    private LauncherContract() {}

    /** java.exe would reduce arguments to the ANSI code page and expand wildcards in them, so its launcher percent-encodes them. */
    static String[] decode(String[] arguments) {
        if (!Boolean.getBoolean("autonet.percent-encoded")) {
            return arguments;
        }
        for (String name : List.of("autonet.home", "autonet.command", "user.home")) {
            String value = System.getProperty(name);
            // A value with a separator is the JVM's own.
            if (value != null && !value.contains("\\") && !value.contains("/")) {
                System.setProperty(name, URLDecoder.decode(value, UTF_8));
            }
        }
        return Arrays.stream(arguments)
                .map(word -> URLDecoder.decode(word, UTF_8))
                .toArray(String[]::new);
    }

    /** Switches the standard streams to UTF-8, unless they are a POSIX terminal, whose locale decides. Returns their charset. */
    static Charset setUpOutput() {
        if (Boolean.getBoolean("autonet.terminal") && !OperatingSystem.isWindows()) {
            return Charset.defaultCharset();
        }
        System.setOut(utf8(FileDescriptor.out));
        System.setErr(utf8(FileDescriptor.err));
        // picocli's writers follow these.
        System.setProperty("sun.stdout.encoding", UTF_8.name());
        System.setProperty("sun.stderr.encoding", UTF_8.name());
        return UTF_8;
    }

    private static PrintStream utf8(FileDescriptor stream) {
        return new PrintStream(new BufferedOutputStream(new FileOutputStream(stream)), true, UTF_8);
    }

    /** A node of {@code network start} gets a pipe as its input, which closes however that command ends. Its journal is on disk. */
    static void endWithSupervisor() {
        if (!Boolean.getBoolean("autonet.supervised")) {
            return;
        }
        DaemonThreads.start("autonet-supervisor", () -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException broken) {
                // A broken pipe means the same as its end.
            }
            Runtime.getRuntime().halt(TERMINATED);
        });
    }

    /** Windows has neither exec nor SIGTERM. There the launcher stays the parent, and its death asks the program to stop. */
    static void endWithLauncher() {
        Long launcher = Long.getLong("autonet.launcher");
        if (launcher == null) {
            return;
        }
        DaemonThreads.start("autonet-launcher", () -> {
            ProcessHandle.of(launcher).ifPresent(process -> process.onExit().join());
            CompletableFuture.delayedExecutor(STOP_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> Runtime.getRuntime().halt(TERMINATED));
            System.exit(TERMINATED);
        });
    }
}
