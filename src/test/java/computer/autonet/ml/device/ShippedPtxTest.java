package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What can be checked of NVIDIA's kernels without a compiler (KERNEL-21). */
class ShippedPtxTest {
    private static final Path PROGRAMS = Path.of("src/main/resources/computer/autonet/ml/device/programs.txt");

    @Test
    void thePtxWasCompiledFromTheCurrentSource() throws Exception {
        String builtins = Files.readString(Path.of("src/main/ptx/builtins.cl"));
        List<String> lines = Files.readAllLines(PROGRAMS).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
        assertThat(PROGRAMS.resolveSibling("ptx").toFile().list()).hasSameSizeAs(lines);
        for (String line : lines) {
            List<String> fields = List.of(line.split(" +"));
            KernelProgram program = KernelProgram.named(fields.get(0));
            String input = "// " + fields.get(3) + ", " + fields.get(2) + " resident\n" + builtins + program.source();
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(input.getBytes(StandardCharsets.UTF_8));

            assertThat(program.ptx().lines().findFirst().orElseThrow())
                    .as("%s is stale: run src/main/ptx/build", program.name())
                    .endsWith(HexFormat.of().formatHex(hash));
        }
    }

    /** NVIDIA's assembler may fuse a multiplication and an addition that name no rounding mode. */
    @Test
    void everyOperationRoundsToNearestAndKeepsSubnormals() {
        for (KernelProgram program : KernelProgram.ALL.values()) {
            assertThat(GpuAssemblyTest.distinct("\\b(add|sub|mul|mad|fma|div|rcp|r?sqrt)[.a-z]*\\.f32", program.ptx()))
                    .as(program.name())
                    .contains("fma.rn.f32")
                    .allMatch(instruction -> instruction.matches("[a-z]+\\.rn\\.f32"));
            assertThat(GpuAssemblyTest.distinct("\\.(approx|ftz|f64|extern)\\b", program.ptx()))
                    .as(program.name())
                    .isEmpty();
        }
    }

    @Test
    void everyKernelDeclaresItsWorkGroupAndKeepsItsArraysInRegisters() {
        for (KernelProgram program : KernelProgram.ALL.values()) {
            assertThat(program.ptx().lines().filter(line -> line.contains(".maxntid " + program.lanes() + ", 1, 1")))
                    .as(program.name())
                    .hasSize((int) program.ptx()
                            .lines()
                            .filter(line -> line.contains(".entry "))
                            .count());
            assertThat(GpuAssemblyTest.distinct("\\.local\\b", program.ptx()))
                    .as(program.name())
                    .isEmpty();
        }
    }
}
