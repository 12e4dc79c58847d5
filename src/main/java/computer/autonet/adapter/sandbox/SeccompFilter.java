package computer.autonet.adapter.sandbox;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * The sandbox's system call filter for each architecture, close to Docker's default profile (CLOUD-10). It is a classic BPF
 * program, as seccomp(2) describes.
 */
enum SeccompFilter {
    X86_64(0xC000_003E),
    AARCH64(0xC000_00B7);

    // Opcodes of linux/bpf_common.h.
    private static final int LOAD_WORD = 0x20;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int JUMP_IF_GREATER = 0x25;
    private static final int JUMP_IF_ANY_BIT = 0x45;
    private static final int RETURN = 0x06;

    // Offsets in struct seccomp_data. The kernel uses only the low half of each argument that is checked here.
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int FIRST_ARGUMENT = 16;

    // Results of linux/seccomp.h.
    private static final int KILL_PROCESS = 0x8000_0000;
    private static final int ALLOW = 0x7FFF_0000;
    private static final int ERRNO = 0x0005_0000;
    private static final int EPERM = ERRNO | 1;
    private static final int ENOSYS = ERRNO | 38;
    private static final int EAFNOSUPPORT = ERRNO | 97;

    /** The {@code CLONE_NEW*} flags that {@code clone} takes. */
    private static final int NEW_NAMESPACES = 0x7E02_0000;

    /** Unix, IPv4, IPv6 and netlink. A network namespace does not confine every other family, for example vsock. */
    private static final int[] SOCKET_FAMILIES = {1, 2, 10, 16};

    /** {@code PER_LINUX} and {@code PER_LINUX32}, each also with {@code UNAME26}, and the query. */
    private static final int[] PERSONALITIES = {0, 8, 0x2_0000, 0x2_0008, -1};

    /** The {@code AUDIT_ARCH_*} value of linux/audit.h. */
    private final int architecture;

    SeccompFilter(int architecture) {
        this.architecture = architecture;
    }

    /** @param osArch a value of the property {@code os.arch} */
    static Optional<SeccompFilter> of(String osArch) {
        return switch (osArch) {
            case "amd64", "x86_64" -> Optional.of(X86_64);
            case "aarch64" -> Optional.of(AARCH64);
            default -> Optional.empty();
        };
    }

    /** Negative if this architecture lacks the call. */
    int number(SystemCall call) {
        return this == X86_64 ? call.x86 : call.arm;
    }

    /** The array of {@code struct sock_filter} that {@code bwrap --seccomp} reads. */
    byte[] program() {
        var program = new Program();
        // Another ABI numbers its calls differently. It gets no error, because it could not even exit.
        program.add(LOAD_WORD, ARCHITECTURE)
                .jump(JUMP_IF_EQUAL, architecture, 1, 0)
                .add(RETURN, KILL_PROCESS);
        // Programs fall back from newer calls as on an older kernel. This also refuses x32, whose numbers have bit 30
        // set.
        program.add(LOAD_WORD, NUMBER).returnIf(JUMP_IF_GREATER, SystemCall.LAST_KNOWN, ENOSYS);
        for (SystemCall call : SystemCall.values()) {
            if (number(call) >= 0) {
                program.onCall(number(call), decision(call));
            }
        }
        return program.add(RETURN, ALLOW).bytes.toByteArray();
    }

    private static Program decision(SystemCall call) {
        return switch (call) {
            case CLONE ->
                new Program()
                        .add(LOAD_WORD, FIRST_ARGUMENT)
                        .returnIf(JUMP_IF_ANY_BIT, NEW_NAMESPACES, EPERM)
                        .add(RETURN, ALLOW);
            // Its flags are in memory, which a filter cannot read. On ENOSYS the C library uses clone.
            case CLONE3 -> new Program().add(RETURN, ENOSYS);
            case SOCKET, SOCKETPAIR -> allowOnly(SOCKET_FAMILIES, EAFNOSUPPORT);
            case PERSONALITY -> allowOnly(PERSONALITIES, EPERM);
            default -> new Program().add(RETURN, EPERM);
        };
    }

    private static Program allowOnly(int[] firstArguments, int otherwise) {
        Program program = new Program().add(LOAD_WORD, FIRST_ARGUMENT);
        for (int value : firstArguments) {
            program.returnIf(JUMP_IF_EQUAL, value, ALLOW);
        }
        return program.add(RETURN, otherwise);
    }

    /** A sequence of instructions. A jump counts the instructions that it skips. */
    private static final class Program {
        private static final int INSTRUCTION_BYTES = 8;

        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        Program add(int opcode, int operand) {
            return jump(opcode, operand, 0, 0);
        }

        Program jump(int opcode, int operand, int ifTrue, int ifFalse) {
            bytes.writeBytes(ByteBuffer.allocate(INSTRUCTION_BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putShort((short) opcode)
                    .put((byte) ifTrue)
                    .put((byte) ifFalse)
                    .putInt(operand)
                    .array());
            return this;
        }

        Program returnIf(int test, int operand, int result) {
            return jump(test, operand, 0, 1).add(RETURN, result);
        }

        /** Every path through {@code decision} must return. */
        void onCall(int number, Program decision) {
            jump(JUMP_IF_EQUAL, number, 0, decision.bytes.size() / INSTRUCTION_BYTES);
            bytes.writeBytes(decision.bytes.toByteArray());
        }
    }
}
