package computer.autonet.adapter.sandbox;

import computer.autonet.port.file.IoFailure;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.port.workload.WorkloadException;
import computer.autonet.support.OperatingSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A sandbox made by bubblewrap, inside a systemd scope where that gives cgroup limits. */
public final class Bubblewrap implements Sandbox {
    /** The host's programs and libraries, which every workload can read. */
    public static final List<String> SYSTEM_FOLDERS =
            List.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/alternatives");

    private static final String ISOLATION =
            "--unshare-all --unshare-user --disable-userns --uid 65534 --gid 65534 --cap-drop ALL --hostname workload --die-with-parent --new-session --proc /proc --dev /dev";
    private static final String ENVIRONMENT =
            "--clearenv --setenv PATH /usr/bin:/bin --setenv HOME /tmp --setenv LANG C.UTF-8";
    private static final long TMP_BYTES = 64 << 20;
    private static final Path ETC = Path.of("/etc");
    private static final int FILTER_DESCRIPTOR = 3;
    private static final long PROBE_SECONDS = 60;
    private static final Launch PROBE = new Launch(List.of("true"), Map.of(APP, Path.of("/usr")), 64 << 20, 16, 1);

    private final Path program;
    private final SeccompFilter filter;
    private final boolean cgroups;

    private Bubblewrap(Path program, SeccompFilter filter, boolean cgroups) {
        this.program = program;
        this.filter = filter;
        this.cgroups = cgroups;
    }

    /** As {@link #withPrlimit} on the PATH, and with cgroups if systemd really applies a memory limit. */
    public static Bubblewrap detect() throws InterruptedException {
        OperatingSystem.CURRENT.requireLinux("the sandbox for cloud workloads");
        Bubblewrap plain = withPrlimit(System.getenv().getOrDefault("PATH", ""));
        if (!Files.exists(Path.of("/run/systemd/system"))
                || !Files.exists(Path.of("/sys/fs/cgroup/cgroup.controllers"))) {
            return plain;
        }
        List<String> check = scope(PROBE);
        check.addAll(List.of(
                "sh",
                "-c",
                "cut -d: -f3 /proc/self/cgroup | xargs -I @ grep -qx " + PROBE.memoryBytes()
                        + " /sys/fs/cgroup@/memory.max"));
        var scoped = new Bubblewrap(plain.program, plain.filter, true);
        return failure(() -> spawn(check, new byte[0])).isEmpty()
                        && failure(() -> scoped.start(PROBE)).isEmpty()
                ? scoped
                : plain;
    }

    /**
     * Finds {@code bwrap} in a list of folders and tries it.
     *
     * @throws WorkloadException if no sandbox starts
     */
    public static Bubblewrap withPrlimit(String searchPath) throws InterruptedException {
        return withPrlimit(searchPath, System.getProperty("os.arch"), AppArmor.SETTING);
    }

    static Bubblewrap withPrlimit(String searchPath, String osArch, Path appArmorSetting) throws InterruptedException {
        SeccompFilter filter = SeccompFilter.of(osArch)
                .orElseThrow(() -> unavailable(
                        "the sandbox has no system call filter for " + osArch, "use Linux on x86-64 or aarch64"));
        Path program = Stream.of(searchPath.split(":", -1))
                .map(folder -> Path.of(folder, "bwrap"))
                .filter(file -> file.isAbsolute() && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> unavailable("bwrap is not on the PATH"));
        var sandbox = new Bubblewrap(program, filter, false);
        Optional<String> failure = failure(() -> sandbox.start(PROBE));
        if (failure.isPresent()) {
            String cause = "bubblewrap cannot start (" + failure.get() + ")";
            throw AppArmor.remedy(appArmorSetting, program, failure.get())
                    .map(remedy -> unavailable(
                            cause + ", and AppArmor restricts user namespaces here"
                                    + " (kernel.apparmor_restrict_unprivileged_userns is 1)",
                            remedy))
                    .orElseGet(() -> unavailable(cause));
        }
        return sandbox;
    }

    /** The host's folders and files that every workload can read. */
    public static List<Path> hostPaths() throws IOException {
        return Stream.concat(SYSTEM_FOLDERS.stream().map(Path::of), EtcFiles.shared(ETC).stream())
                .toList();
    }

    private static WorkloadException unavailable(String cause) {
        return unavailable(
                cause,
                "on Linux, install bubblewrap 0.8 or later and util-linux (apt install bubblewrap, or from conda-forge), and allow unprivileged user namespaces");
    }

    private static WorkloadException unavailable(String cause, String remedy) {
        return new WorkloadException("SANDBOX_UNAVAILABLE", cause, remedy);
    }

    private interface Starter {
        Process start() throws IOException;
    }

    private static Optional<String> failure(Starter starter) throws InterruptedException {
        try {
            Process probe = starter.start();
            try {
                if (!probe.waitFor(PROBE_SECONDS, TimeUnit.SECONDS)) {
                    return Optional.of("timed out");
                }
                return probe.exitValue() == 0
                        ? Optional.empty()
                        : Optional.of(
                                new String(probe.getInputStream().readNBytes(500), StandardCharsets.UTF_8).strip());
            } finally {
                probe.destroyForcibly();
            }
        } catch (IOException e) {
            return Optional.of(IoFailure.reason(e));
        }
    }

    private static Process spawn(List<String> command, byte[] input) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input);
        } catch (IOException exited) {
            // Its status and output say why. bwrap starts nothing with an empty filter.
            return process;
        }
        return process;
    }

    public static boolean runsAsRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static List<String> scope(Launch launch) {
        return new ArrayList<>(List.of(
                "systemd-run",
                runsAsRoot() ? "--system" : "--user",
                "--scope",
                "--quiet",
                "--collect",
                "--property=MemoryMax=" + launch.memoryBytes(),
                "--property=MemorySwapMax=0",
                "--property=TasksMax=" + launch.processes(),
                "--property=CPUQuota=" + 100 * launch.cpus() + "%",
                "--"));
    }

    /**
     * A shell script that runs its arguments with the filter, taken from standard input, and the generated files on further
     * descriptors. bwrap reads them only from descriptors, and Java passes none beyond the standard three.
     */
    private static String descriptorScript() {
        var script = new StringBuilder("exec \"$@\" " + FILTER_DESCRIPTOR + "<&0 </dev/null");
        var documents = new StringBuilder("\n");
        int descriptor = FILTER_DESCRIPTOR;
        for (EtcFiles.Generated file : EtcFiles.GENERATED) {
            script.append(' ').append(++descriptor).append("<<'END'");
            documents.append(file.content()).append("END\n");
        }
        return script.append(documents).toString();
    }

    private List<String> command(Launch launch) throws IOException {
        List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", descriptorScript(), "sh"));
        if (cgroups) {
            words.addAll(scope(launch));
        }
        // bwrap is process 1 of the sandbox, so its own environment must be empty too.
        words.addAll(List.of("env", "-i", program.toString()));
        add(words, ISOLATION + " " + ENVIRONMENT + " --seccomp " + FILTER_DESCRIPTOR);
        for (String folder : List.of("/tmp", "/dev/shm")) {
            add(words, "--size " + TMP_BYTES + " --tmpfs " + folder);
        }
        hostPaths().forEach(path -> words.addAll(List.of("--ro-bind-try", path.toString(), path.toString())));
        int descriptor = FILTER_DESCRIPTOR;
        for (EtcFiles.Generated file : EtcFiles.GENERATED) {
            add(words, "--perms 0444 --file " + ++descriptor + " " + file.path());
        }
        launch.mounts()
                .forEach((inside, host) ->
                        words.addAll(List.of("--ro-bind", host.toAbsolutePath().toString(), inside)));
        add(words, "--remount-ro /proc --remount-ro /dev --remount-ro / --chdir " + APP);
        // RLIMIT_DATA also counts untouched memory, such as thread stacks, so it gets headroom.
        add(
                words,
                "-- prlimit --core=0 --nofile=1024 --nproc=" + launch.processes() + " --data="
                        + 2 * launch.memoryBytes() + " --");
        words.addAll(launch.command());
        return words;
    }

    private static void add(List<String> words, String text) {
        words.addAll(List.of(text.split(" ", -1)));
    }

    @Override
    public boolean hasCgroups() {
        return cgroups;
    }

    @Override
    public Process start(Launch launch) throws IOException {
        if (cgroups && launch.command().stream().anyMatch(word -> word.contains("$"))) {
            throw new IOException("systemd-run may expand the provider's variables in a command with a dollar sign");
        }
        return spawn(command(launch), filter.program());
    }

    @Override
    public Consumption measure(Process sandbox) {
        long cpuMillis = 0;
        long kibibytes = 0;
        long threads = 0;
        for (ProcessHandle process : sandbox.descendants().toList()) {
            cpuMillis += process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
            List<String> status = status(process);
            kibibytes += field(status, "RssAnon:") + field(status, "RssShmem:") + field(status, "VmSwap:");
            threads += field(status, "Threads:");
        }
        return new Consumption(cpuMillis, kibibytes << 10, threads);
    }

    /** Splits only at line feeds, which the kernel escapes in the name that a process gives itself. */
    private static List<String> status(ProcessHandle process) {
        try {
            return List.of(Files.readString(Path.of("/proc/" + process.pid() + "/status"), StandardCharsets.ISO_8859_1)
                    .split("\n", -1));
        } catch (IOException exited) {
            return List.of();
        }
    }

    private static long field(List<String> status, String name) {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
