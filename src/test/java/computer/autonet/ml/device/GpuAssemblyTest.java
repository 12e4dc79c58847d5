package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the kernels for GPUs with clang, whose warnings fail, and inspects the assembly. No vendor's compiler is involved. */
@Tag("devices")
class GpuAssemblyTest {
    private static final Path CLANG = Path.of("/usr/bin/clang-15");

    /** The attention kernels share a list of parameters, and libclc names another data layout than clang. */
    private static final String WARNINGS =
            "-Wall -Wextra -Wshadow -Wdouble-promotion -Werror -Wno-unused-parameter -Wno-linker-warnings";

    @TempDir
    Path folder;

    private String compile(String target, String options) throws Exception {
        Path builtins = Path.of("/usr/lib/clc", target + ".bc");
        assumeTrue(
                Files.exists(CLANG) && Files.exists(builtins),
                "clang or libclc is missing: run src/test/install-drivers");
        Path source = Files.writeString(folder.resolve("kernels.cl"), KernelProgram.source());
        String command = String.join(
                " ",
                CLANG + " -cl-std=CL1.2 -O3 -S -o -",
                WARNINGS,
                "-target",
                target,
                options,
                "-Xclang -mlink-builtin-bitcode -Xclang " + builtins);
        return Subprocess.output(Stream.concat(Stream.of(command.split(" ")), Stream.of(source.toString()))
                .toList());
    }

    private static List<String> distinct(String pattern, String assembly) {
        return Pattern.compile(pattern)
                .matcher(assembly)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    /** NVIDIA's assembler may fuse a multiplication and an addition that name no rounding mode. */
    @ParameterizedTest
    @ValueSource(strings = {"-march=sm_80 " + KernelProgram.EXACT_DIVISION, "-march=sm_86"})
    void ptxRoundsEveryOperationToNearestAndNeedsNoStack(String options) throws Exception {
        String ptx = compile("nvptx64--nvidiacl", options);

        assertThat(distinct("\\b(add|sub|mul|mad|fma|div|rcp|r?sqrt)[.a-z]*\\.f32", ptx))
                .contains("fma.rn.f32", "mul.rn.f32")
                .allMatch(instruction -> instruction.matches("[a-z]+\\.rn\\.f32"));
        assertThat(distinct("\\.(approx|ftz|f64|local)\\b", ptx)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gfx90a", "gfx1030"})
    void amdCodeKeepsSubnormalsAndSpillsNothing(String processor) throws Exception {
        String assembly =
                compile("amdgcn--amdhsa", "-nogpulib -mcpu=" + processor + " " + KernelProgram.EXACT_DIVISION);

        assertThat(distinct("denorm_mode_32 \\d", assembly)).containsExactly("denorm_mode_32 3");
        assertThat(distinct("(?<=spill_count: |private_segment_fixed_size: )\\d+", assembly))
                .containsExactly("0");
        assertThat(distinct("v_ma[cd][a-z]*_f32", assembly))
                .as("unfused multiply-adds")
                .isEmpty();
    }
}
