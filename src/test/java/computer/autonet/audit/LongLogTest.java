package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.protocol.solver.SolverRules;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that does not fit in memory is exported and verified nevertheless, also where another log lies about it. */
@Tag("faults")
class LongLogTest {
    private static final int HEAP_MIB = 64;

    /** Of 75 KiB each. */
    private static final int ENTRIES = 1_000;

    /** Makes each entry when it is read, and keeps none. */
    private static final class Endless extends RelayedLogs {
        private final SigningKey key = KernelNetwork.key("solver");
        private final KernelNetwork network;
        private final ProcessId solver;
        private final List<ProcessId> projects = IntStream.range(0, SolverRules.MAX_PROJECTS)
                .mapToObj(i -> new ProcessId(Kind.PROJECT, Hash.digest("project " + i)))
                .toList();

        Endless(KernelNetwork network) {
            super(network);
            this.network = network;
            this.solver = network.owned(Kind.SOLVER, key.identity().address());
        }

        @Override
        public List<ProcessId> processes() {
            return List.of(solver);
        }

        @Override
        public List<Bytes> entries(ProcessId process, long fromSlot) {
            List<Bytes> part = new ArrayList<>();
            if (process.equals(solver)) {
                for (long slot = fromSlot; slot < ENTRIES && !LogSource.isFull(part); slot++) {
                    var declare = new SolverCommand.Declare((int) (1 + slot % 2), projects);
                    part.add(network.submit(key, solver, declare).stored());
                    network.host(solver).journal.clear();
                }
            }
            return part;
        }
    }

    /** What the JVM with little memory runs. */
    static final class Small {
        private Small() {}

        public static void main(String[] arguments) throws IOException {
            Path folder = Path.of(arguments[0]);
            var network = new KernelNetwork(List.of(KernelNetwork.key("owner")));
            var endless = new Endless(network);
            new Exporter(endless, note -> {}).write(folder);
            AuditReport verdict = new Verifier(new ExportFolder(folder)).verify();
            if (!verdict.holds() || verdict.entries() != ENTRIES) {
                throw new AssertionError(verdict.entries() + " entries, " + verdict.problem());
            }
            forge(network, endless.solver, folder);
            Finding found =
                    new Verifier(new ExportFolder(folder)).verify().problem().orElseThrow();
            if (!found.what().contains("entry " + (ENTRIES - 1) + " of " + endless.solver + " did not send")) {
                throw new AssertionError(found.toString());
            }
        }

        /** Adds a log that has received something from the last entry of the long one, which sent nothing. */
        private static void forge(KernelNetwork network, ProcessId source, Path folder) throws IOException {
            ProcessId receiver = network.account(KernelNetwork.key("receiver"));
            var asked = new Payload.Ask(new AccountCommand.Transfer(source.hash(), Amount.ofTokens(1)));
            network.handle(
                    receiver,
                    new Input.FromProcess(source, ENTRIES - 1, 0, network.nowMillis, Hash.digest("made up"), 1, asked));
            byte[] entry = network.log(receiver).get(0).stored().toArray();
            Files.write(
                    new ExportFolder(folder).log(receiver),
                    ByteBuffer.allocate(Integer.BYTES + entry.length)
                            .putInt(entry.length)
                            .put(entry)
                            .array());
        }
    }

    @Test
    void memoryDoesNotGrowWithALog(@TempDir Path temp) throws Exception {
        Path folder = temp.resolve("export");
        Process small = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx" + HEAP_MIB + "m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Small.class.getName(),
                        folder.toString())
                .inheritIO()
                .start();
        try {
            assertThat(small.waitFor(Patience.seconds(120), TimeUnit.SECONDS)).isTrue();
            assertThat(small.exitValue()).isZero();
        } finally {
            small.destroyForcibly();
        }
        var export = new ExportFolder(folder);
        assertThat(export.processes())
                .anySatisfy(
                        process -> assertThat(Files.size(export.log(process))).isGreaterThan((long) HEAP_MIB << 20));
    }
}
