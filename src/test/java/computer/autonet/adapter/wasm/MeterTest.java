package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a module becomes before it runs. */
class MeterTest {
    private static ModuleWriter code() {
        return new ModuleWriter();
    }

    private static String outcome(ModuleWriter instructions) throws UnusableModule {
        return TestModule.outcome(CompiledModule.interpreted(new TestModule().bytes(instructions)), 6, 0);
    }

    @Test
    void prog09EachInstructionHasItsPrice() throws UnusableModule {
        // 2 to enter the function, and 1 for each constant.
        assertThat(outcome(code().octets(Opcode.I64_CONST, 5))).isEqualTo("5 for 3");
        assertThat(outcome(code().octets(Opcode.I64_CONST, 6, Opcode.I64_CONST, 3, Opcode.I64_DIV_S)))
                .isEqualTo("2 for 12");
        // A loop that counts the first parameter down to 0 pays for each time.
        ModuleWriter loop = code().octets(Opcode.LOOP, Opcode.NO_RESULT)
                .octets(Opcode.LOCAL_GET, 0, Opcode.I32_CONST, 1, Opcode.I32_SUB, Opcode.LOCAL_TEE, 0)
                .octets(Opcode.BR_IF, 0, Opcode.END, Opcode.I64_CONST, 7);
        assertThat(outcome(loop)).isEqualTo("7 for " + (2 + 6 * 5 + 1));
        assertThat(outcome(code().octets(Opcode.LOOP, Opcode.NO_RESULT, Opcode.BR, 0, Opcode.END)
                        .octets(Opcode.I64_CONST, 0)))
                .startsWith("out of gas");
        // 80 bytes are filled for 10, and a page of memory costs 1,024.
        assertThat(outcome(code().octets(Opcode.I32_CONST, 0, Opcode.I32_CONST, 1, Opcode.I32_CONST)
                        .signed(80)
                        .octets(Opcode.BULK, Opcode.MEMORY_FILL, 0, Opcode.I64_CONST, 0)))
                .isEqualTo("0 for " + (2 + 3 + 1 + 4 + 10 + 1));
    }

    @Test
    void prog09WhatIsNoNumberHasOneForm() throws UnusableModule {
        // -(0 / 0), and a signalling one that goes through an addition.
        ModuleWriter made = code().octets(Opcode.F32_CONST, 0, 0, 0, 0)
                .octets(Opcode.F32_CONST, 0, 0, 0, 0, Opcode.F32_DIV, Opcode.I32_REINTERPRET, Opcode.I64_EXTEND_I32_U);
        assertThat(outcome(made)).startsWith("7fc00000 ");
        ModuleWriter added = code().octets(Opcode.F64_CONST, 1, 0, 0, 0, 0, 0, 0xf4, 0xff)
                .octets(Opcode.F64_CONST, 0, 0, 0, 0, 0, 0, 0, 0, 0xa0, Opcode.I64_REINTERPRET);
        assertThat(outcome(added)).startsWith("7ff8000000000000 ");
    }

    private static void refused(String why, byte[] module) {
        assertThatThrownBy(() -> CompiledModule.interpreted(module))
                .isInstanceOf(UnusableModule.class)
                .hasMessageContaining(why);
    }

    @Test
    void prog09WhatIsNotSafeIsRefusedWithItsReason() {
        ModuleWriter nothing = code().octets(Opcode.I64_CONST, 0);
        refused("no WebAssembly module", new byte[] {1, 2, 3});
        refused(
                "env.clock, which nobody offers",
                new TestModule().importing("env", "clock").bytes(nothing));
        refused("start function", new TestModule().section(8, 0).bytes(nothing));
        refused("2000 pages", new TestModule().memory(0, 0xd0, 0x0f).bytes(nothing));
        refused("64 bits", new TestModule().memory(4, 1).bytes(nothing));
        refused("instruction 0xfc 15", new TestModule().bytes(code().octets(Opcode.BULK, Opcode.TABLE_GROW, 0)));
        refused("instruction 0xfd", new TestModule().bytes(code().octets(0xfd, 12)));
        refused(
                "local variables",
                new TestModule().bytes(code().octets(1).number(5_000).octets(Opcode.I32), nothing));
        byte[] whole = new TestModule().bytes(nothing);
        for (int size = 8; size < whole.length; size++) {
            refused("", java.util.Arrays.copyOf(whole, size));
        }
    }

    /** PROG-03: compiled or interpreted, the same values, the same traps and the same gas. */
    @Test
    @Tag("integration")
    @Tag("computing")
    void prog03MachinesAgreeOnArithmetic() throws UnusableModule {
        for (int seed = 0; seed < 150; seed++) {
            var expression = new Expression(new SplittableRandom(seed));
            byte[] module = new TestModule().bytes(expression.of(Opcode.I64, 5));
            CompiledModule compiled = CompiledModule.compiled(module, Optional.empty());
            CompiledModule interpreted = CompiledModule.interpreted(module);
            for (int[] given : new int[][] {{0, 0}, {1, -1}, {Integer.MIN_VALUE, 7}}) {
                assertThat(TestModule.outcome(compiled, given[0], given[1]))
                        .as("seed %s of %s and %s", seed, given[0], given[1])
                        .isEqualTo(TestModule.outcome(interpreted, given[0], given[1]));
            }
        }
    }
}
