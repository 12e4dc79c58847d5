package computer.autonet.adapter.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Both filters in an interpreter, since a kernel runs only that of its own architecture (CLOUD-10). */
class SeccompFilterTest {
    private static final int ALLOW = 0x7FFF_0000;
    private static final int KILL = 0x8000_0000;
    private static final int EPERM = 0x5_0001;
    private static final int ENOSYS = 0x5_0026;
    private static final int EAFNOSUPPORT = 0x5_0061;

    private static int run(SeccompFilter filter, int architecture, int number, int argument) {
        int[] data = {number, architecture, 0, 0, argument};
        ByteBuffer program = ByteBuffer.wrap(filter.program()).order(ByteOrder.LITTLE_ENDIAN);
        int value = 0;
        while (true) {
            int opcode = program.getShort();
            int ifTrue = Byte.toUnsignedInt(program.get());
            int ifFalse = Byte.toUnsignedInt(program.get());
            int operand = program.getInt();
            if (opcode == 0x06) {
                return operand;
            }
            if (opcode == 0x20) {
                value = data[operand / 4];
                continue;
            }
            boolean holds = switch (opcode) {
                case 0x15 -> value == operand;
                case 0x25 -> Integer.compareUnsigned(value, operand) > 0;
                case 0x45 -> (value & operand) != 0;
                default -> throw new AssertionError("opcode " + opcode);
            };
            program.position(program.position() + 8 * (holds ? ifTrue : ifFalse));
        }
    }

    /** The ELF machine, with the bits for 64-bit and little-endian. */
    private static int architecture(SeccompFilter filter) {
        return 0xC000_0000 | (filter == SeccompFilter.X86_64 ? 62 : 183);
    }

    @ParameterizedTest
    @CsvSource({"X86_64,x86_64-linux-gnu/asm/unistd_64.h", "AARCH64,asm-generic/unistd.h"})
    void theNumbersAreThoseOfTheKernelsHeaders(SeccompFilter filter, String header) throws IOException {
        Path file = Path.of("/usr/include", header);
        assumeTrue(Files.exists(file), file + " is missing (apt install linux-libc-dev)");
        Map<String, Integer> numbers = Pattern.compile("#define __NR_(\\w+)\\s+(\\d+)")
                .matcher(Files.readString(file))
                .results()
                .collect(Collectors.toMap(
                        match -> match.group(1), match -> Integer.valueOf(match.group(2)), (first, second) -> first));
        assumeTrue(numbers.containsValue(SystemCall.LAST_KNOWN), file + " is older than Linux 5.17");
        for (SystemCall call : SystemCall.values()) {
            assertThat(filter.number(call))
                    .as(call.name())
                    .isEqualTo(numbers.getOrDefault(call.name().toLowerCase(Locale.ROOT), -1));
        }
    }

    @ParameterizedTest
    @EnumSource(SeccompFilter.class)
    void listedAndNewerCallsAreRefusedAndAllOthersAllowed(SeccompFilter filter) {
        Set<Integer> listed =
                Arrays.stream(SystemCall.values()).map(filter::number).collect(Collectors.toSet());
        for (int number = 0; number < 600; number++) {
            int result = run(filter, architecture(filter), number, 0x1000_0000);
            if (listed.contains(number)) {
                assertThat(result).as("call %d", number).isIn(EPERM, ENOSYS, EAFNOSUPPORT);
            } else {
                assertThat(result).as("call %d", number).isEqualTo(number > 450 ? ENOSYS : ALLOW);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CLONE,0x3D0F00,0", // a thread
        "CLONE,0x1200011,0", // fork
        "CLONE,0x10000011,1", // CLONE_NEWUSER
        "CLONE,0x20011,1", // CLONE_NEWNS
        "CLONE3,0,38",
        "SOCKET,1,0",
        "SOCKET,2,0",
        "SOCKET,10,0",
        "SOCKET,16,0",
        "SOCKET,38,97", // AF_ALG
        "SOCKET,40,97", // AF_VSOCK
        "SOCKETPAIR,1,0",
        "SOCKETPAIR,30,97", // AF_TIPC
        "PERSONALITY,-1,0",
        "PERSONALITY,0x40000,1" // ADDR_NO_RANDOMIZE
    })
    void someCallsDependOnTheirFirstArgument(SystemCall call, int argument, int errno) {
        for (SeccompFilter filter : SeccompFilter.values()) {
            assertThat(run(filter, architecture(filter), filter.number(call), argument))
                    .isEqualTo(errno == 0 ? ALLOW : 0x5_0000 | errno);
        }
    }

    /** Named here, so that the test fails if a call that docs/network/cloud.md lists is dropped from {@link SystemCall}. */
    @ParameterizedTest
    @EnumSource(
            value = SystemCall.class,
            names = {
                "ADD_KEY", "KEYCTL", "REQUEST_KEY", "BPF", "PERF_EVENT_OPEN", "USERFAULTFD", "IO_URING_SETUP",
                "IO_URING_ENTER", "IO_URING_REGISTER", "MOUNT", "FSOPEN", "MOVE_MOUNT", "SETNS", "UNSHARE"
            })
    void theDocumentedCallsAreRefused(SystemCall call) {
        for (SeccompFilter filter : SeccompFilter.values()) {
            assertThat(run(filter, architecture(filter), filter.number(call), 0))
                    .isEqualTo(EPERM);
        }
    }

    @Test
    void foreignAbisAreRefused() {
        int i386 = 0x4000_0003;
        int arm32 = 0x4000_0028;
        int x32Getpid = 0x4000_0027;
        assertThat(run(SeccompFilter.X86_64, i386, 20, 0)).isEqualTo(KILL);
        assertThat(run(SeccompFilter.AARCH64, arm32, 20, 0)).isEqualTo(KILL);
        assertThat(run(SeccompFilter.X86_64, architecture(SeccompFilter.X86_64), x32Getpid, 0))
                .isEqualTo(ENOSYS);
    }

    @Test
    void withoutAFilterThereIsNoSandbox() {
        assertThatThrownBy(() -> Bubblewrap.withPrlimit("/usr/bin", "riscv64", AppArmor.SETTING))
                .hasMessageStartingWith("SANDBOX_UNAVAILABLE: the sandbox has no system call filter for riscv64");
    }
}
