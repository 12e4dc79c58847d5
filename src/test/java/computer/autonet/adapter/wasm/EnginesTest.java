package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Engines by other people, in other languages, give what the machine here gives, for the same gas. */
@Tag("faults")
class EnginesTest {
    private static final int MESSAGES = 500;

    /** Interpreted, they take a hundred times as long; {@link EnginesSoak} has all of its messages interpreted. */
    private static final int INTERPRETED = 50;

    private static final int EXPRESSIONS = 1_000;
    private static final int MUTANTS = 1_000;

    /** One mutant in so many is compiled, which takes longer. */
    private static final int COMPILED = 10;

    /** Numbers at which engines may differ, as the upper half of 64 bits and as 32 bits. */
    private static final int[] NUMBERS = {
        0,
        0x80000000,
        1,
        0x80000001,
        0x3f800000,
        0xbfc00000,
        0x7f800000,
        0xff800000,
        0x7fc00000,
        0xffc12345,
        0x7f812345,
        0x3ff00000,
        0xbff80000,
        0x7ff00000,
        0xfff00000,
        0x7ff80000,
        0xfff81234,
        0x7ff01234,
        0x4f000000,
        0x5f000000,
        0x41e00000,
        0x43e00000,
        0xc1e00000,
        0x7f7fffff,
        0x7fefffff
    };

    /** First and last instruction of each group with the type that it takes, the type that it gives, and how many it takes. */
    private static final int[][] FLOATS = {
        {Opcode.F32_EQ, 0x60, Opcode.F32, Opcode.I32, 2},
        {Opcode.F64_EQ, 0x66, Opcode.F64, Opcode.I32, 2},
        {Opcode.F32_ABS, Opcode.F32_SQRT, Opcode.F32, Opcode.F32, 1},
        {0x92, 0x98, Opcode.F32, Opcode.F32, 2},
        {Opcode.F64_ABS, Opcode.F64_SQRT, Opcode.F64, Opcode.F64, 1},
        {0xa0, 0xa6, Opcode.F64, Opcode.F64, 2},
        {0xa8, 0xa9, Opcode.F32, Opcode.I32, 1},
        {0xaa, 0xab, Opcode.F64, Opcode.I32, 1},
        {0xae, 0xaf, Opcode.F32, Opcode.I64, 1},
        {0xb0, 0xb1, Opcode.F64, Opcode.I64, 1},
        {0xb2, 0xb3, Opcode.I32, Opcode.F32, 1},
        {0xb4, 0xb5, Opcode.I64, Opcode.F32, 1},
        {0xb7, 0xb8, Opcode.I32, Opcode.F64, 1},
        {0xb9, 0xba, Opcode.I64, Opcode.F64, 1},
        {Opcode.F32_DEMOTE, Opcode.F32_DEMOTE, Opcode.F64, Opcode.F32, 1},
        {Opcode.F64_PROMOTE, Opcode.F64_PROMOTE, Opcode.F32, Opcode.F64, 1}
    };

    private static @Nullable Functions floats;
    private static @Nullable Functions expressions;
    private static @Nullable Functions mutants;
    private static Conversation.@Nullable Past past;

    // Functions

    @ParameterizedTest
    @EnumSource
    void prog09EachInstructionOnFloatsGivesTheSameBits(OtherEngine engine) throws Exception {
        if (floats == null) {
            floats = floats();
        }
        assertThat(floats.here()).hasSizeGreaterThanOrEqualTo(52).noneMatch(List::isEmpty);
        assertThat(floats.differences(engine)).isEmpty();
    }

    private static Functions floats() {
        List<byte[]> modules = new ArrayList<>();
        for (int[] group : FLOATS) {
            for (int opcode = group[0]; opcode <= group[1]; opcode++) {
                ModuleWriter code = operand(group[2], 0);
                if (group[4] == 2) {
                    code.bytes(operand(group[2], 1).toBytes());
                }
                modules.add(new TestModule().bytes(result(group[3], code.octets(opcode))));
            }
        }
        return new Functions(modules, pairs(1), 1);
    }

    @ParameterizedTest
    @EnumSource
    void prog03Prog09RandomExpressionsGiveTheSameForTheSameGas(OtherEngine engine) throws Exception {
        if (expressions == null) {
            List<byte[]> modules = new ArrayList<>();
            for (int seed = 0; seed < EXPRESSIONS; seed++) {
                modules.add(new TestModule().bytes(new Expression(new SplittableRandom(seed)).of(Opcode.I64, 5)));
            }
            expressions = new Functions(modules, pairs(29), EXPRESSIONS);
        }
        assertThat(expressions.here()).noneMatch(List::isEmpty);
        assertThat(expressions.differences(engine)).isEmpty();
    }

    /** Nothing runs here that others take for broken, and what runs does the same. */
    @ParameterizedTest
    @EnumSource
    void prog03Prog09DamagedModulesAreRefusedOrRunTheSame(OtherEngine engine) throws Exception {
        if (mutants == null) {
            mutants = mutants();
        }
        assertThat(mutants.here()).filteredOn(said -> !said.isEmpty()).hasSizeGreaterThan(MUTANTS / 10);
        assertThat(mutants.differences(engine)).isEmpty();
    }

    private static Functions mutants() throws IOException {
        byte[] counter;
        try (InputStream module = EnginesTest.class.getResourceAsStream("/computer/autonet/app/bench/counter.wasm")) {
            counter = module.readAllBytes();
        }
        List<byte[]> modules = new ArrayList<>();
        var random = new SplittableRandom(9);
        for (int i = 0; i < MUTANTS; i++) {
            byte[] mutant = counter.clone();
            for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
                mutant[random.nextInt(8, mutant.length)] = (byte) random.nextInt();
            }
            try {
                Meter.rewrite(mutant, Imports.names());
                modules.add(mutant);
            } catch (UnusableModule e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
        return new Functions(modules, List.of(new int[] {0, 0}, new int[] {9_000, 2}), COMPILED);
    }

    /** Each of the numbers with each, or one pair in so many. */
    private static List<int[]> pairs(int step) {
        List<int[]> pairs = new ArrayList<>();
        for (int i = 0; i < NUMBERS.length * NUMBERS.length; i += step) {
            pairs.add(new int[] {NUMBERS[i / NUMBERS.length], NUMBERS[i % NUMBERS.length]});
        }
        return pairs;
    }

    private static ModuleWriter operand(int type, int local) {
        ModuleWriter code = new ModuleWriter().octets(Opcode.LOCAL_GET, local);
        if (type == Opcode.F32) {
            code.octets(Opcode.F32_REINTERPRET);
        }
        if (type == Opcode.I64 || type == Opcode.F64) {
            code.octets(Opcode.I64_EXTEND_I32_U, Opcode.I64_CONST, 32, Opcode.I64_SHL);
        }
        if (type == Opcode.I64) {
            code.octets(Opcode.LOCAL_GET, 1, Opcode.I64_EXTEND_I32_U, Opcode.I64_OR);
        }
        return type == Opcode.F64 ? code.octets(Opcode.F64_REINTERPRET) : code;
    }

    private static ModuleWriter result(int type, ModuleWriter code) {
        return switch (type) {
            case Opcode.F32 -> code.octets(Opcode.I32_REINTERPRET, Opcode.I64_EXTEND_I32_U);
            case Opcode.F64 -> code.octets(Opcode.I64_REINTERPRET);
            case Opcode.I32 -> code.octets(Opcode.I64_EXTEND_I32_U);
            default -> code;
        };
    }

    // A program

    @ParameterizedTest
    @EnumSource
    void prog03Prog11Prog12AProgramRemembersTheSame(OtherEngine engine) throws Exception {
        Conversation conversation = Conversation.of(11, MESSAGES);
        if (past == null) {
            past = conversation.compiled();
        }
        assertThat(past.answers()).anyMatch(answer -> answer.startsWith("OUT_OF_GAS"));
        assertThat(conversation.on(engine)).isEqualTo(past);
    }

    @Test
    void prog03AnInterpretedProgramRemembersTheSame() throws Exception {
        Conversation conversation = Conversation.of(12, INTERPRETED);
        assertThat(conversation.interpreted()).isEqualTo(conversation.compiled());
    }
}
