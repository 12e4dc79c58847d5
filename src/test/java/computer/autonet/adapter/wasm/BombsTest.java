package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramState;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** What a program may try against its host: it ends with a code, for the same gas whoever computes it, and nothing of it stays. */
class BombsTest {
    private static final long LIMIT = 20_000_000;
    private static final int I32_STORE = 0x36;
    private static final int I32_NE = 0x47;
    private static final int MOST_BYTES = 64 << 20;

    /** 6 MiB, for the longest message here. */
    private static final int ECHO_PAGES = 96;

    /** Of the module under test: {@code handle} is the second function. */
    private static final int HANDLE = 1;

    /** Something to undo: 7 stands at address 0. */
    private static ModuleWriter changing() {
        return new ModuleWriter().octets(Opcode.I32_CONST, 0, Opcode.I32_CONST, 7, I32_STORE, 2, 0);
    }

    /** A program that answers with the bytes that it gets. */
    private static byte[] echo() {
        return new TestModule()
                .memory(0, ECHO_PAGES)
                .bytes(changing()
                        .octets(Opcode.LOCAL_GET, 0, Opcode.I64_EXTEND_I32_U, Opcode.I64_CONST, 32, Opcode.I64_SHL)
                        .octets(Opcode.LOCAL_GET, 1, Opcode.I64_EXTEND_I32_U, Opcode.I64_OR));
    }

    /** What a message comes to, wherever and however often it is tried. */
    private static Answer tried(byte[] module, String message) throws Exception {
        byte[] bytes = message.getBytes(StandardCharsets.US_ASCII);
        var answers = new FutureTask<>(() -> {
            Answer compiled = tried(CompiledModule.compiled(module, Optional.empty()), bytes);
            assertThat(tried(CompiledModule.interpreted(module), bytes)).isEqualTo(compiled);
            return compiled;
        });
        new Thread(null, answers, "program", Conversation.STACK).start();
        return answers.get();
    }

    private static Answer tried(CompiledModule code, byte[] message) {
        var program = new ProgramComputer(code);
        Hash before = program.root();
        Answer answer = program.handle(message, LIMIT);
        assertThat(program.root()).isEqualTo(before);
        assertThat(program.handle(message, LIMIT)).isEqualTo(answer);
        return answer;
    }

    @Test
    void prog09Prog11WhoeverTakesAllMemoryReturnsIt() throws Exception {
        ModuleWriter all = changing()
                .octets(Opcode.LOOP, Opcode.NO_RESULT, Opcode.I32_CONST, 1, Opcode.MEMORY_GROW, 0)
                .octets(Opcode.I32_CONST, 0x7f, I32_NE, Opcode.BR_IF, 0, Opcode.END)
                .octets(Opcode.I32_CONST, 0, Opcode.I32_CONST, 1, Opcode.I32_CONST)
                .signed(MOST_BYTES)
                .octets(Opcode.BULK, Opcode.MEMORY_FILL, 0, Opcode.UNREACHABLE);
        Answer answer = tried(new TestModule().bytes(all), "{}");
        assertThat(answer.fault()).isEqualTo("TRAPPED");
        assertThat(answer.gas()).as("each byte is paid").isGreaterThan(MOST_BYTES / 8);
    }

    @Test
    void prog09Prog11CallsWithoutAnEndAreTooDeep() throws Exception {
        ModuleWriter itself = changing().octets(Opcode.LOCAL_GET, 0, Opcode.LOCAL_GET, 1, Opcode.CALL, HANDLE);
        assertThat(tried(new TestModule().bytes(itself), "{}").fault()).isEqualTo("TOO_DEEP");
    }

    /** A thousand would be sent. A hundred thousand do not even fit into a reply. */
    @Test
    void prog11WhoeverSendsTooMuchSendsNothing() throws Exception {
        String message = "{\"Target\":\"" + ProgramState.text(Hash.digest("somebody")) + "\"}";
        String one = "{\"Messages\":[" + message;
        Answer many = tried(echo(), one + ("," + message).repeat(1_000) + "]}");
        assertThat(many.fault()).isEqualTo("TOO_MANY_MESSAGES");
        assertThat(many.posts()).isEmpty();
        assertThat(tried(echo(), one + ("," + message).repeat(99_999) + "]}").fault())
                .isEqualTo("REPLY_TOO_LARGE");
    }
}
