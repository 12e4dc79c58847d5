package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Subprocess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compiles the kernels for GPUs with clang and NVIDIA's assembler, and runs none of them (KERNEL-21). */
@Tag("devices")
class GpuAssemblyTest {
    private static final Path CLANG = Path.of("/usr/bin/clang-15");
    private static final Path PTXAS = Path.of(System.getProperty("user.home"), ".cache/autonet/opencl/ptxas");

    /** Programs share parameters and functions, libclc names another data layout than clang, and partial unrolling is a hint. */
    private static final String WARNINGS = "-Wall -Wextra -Wdouble-promotion -Werror -Wno-unused-parameter"
            + " -Wno-unused-function -Wno-linker-warnings -Wno-pass-failed";

    @TempDir
    Path folder;

    private static void require(Path tool) {
        assumeTrue(Files.exists(tool), tool + " is missing: run src/test/install-drivers");
    }

    static List<String> distinct(String pattern, String assembly) {
        return Pattern.compile(pattern)
                .matcher(assembly)
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }

    @Test
    void theShippedPtxIsReproducible() throws Exception {
        require(CLANG);

        Subprocess.output(List.of("src/main/ptx/build", folder.toString()));

        for (KernelProgram program : KernelProgram.ALL.values()) {
            assertThat(folder.resolve(program.name() + ".ptx")).hasContent(program.ptx());
        }
    }

    /** The oldest card that a program is for, and Hopper. */
    @Test
    void nvidiasAssemblerAcceptsTheShippedPtx() throws Exception {
        require(PTXAS);
        for (KernelProgram program : KernelProgram.ALL.values()) {
            Path ptx = Files.writeString(folder.resolve("program.ptx"), program.ptx());
            for (String card : List.of(distinct("sm_\\d+", program.ptx()).get(0), "sm_90")) {
                Path cubin = folder.resolve(program.name() + card);

                Subprocess.output(List.of(PTXAS.toString(), "-arch=" + card, "-o", cubin.toString(), ptx.toString()));

                assertThat(cubin).isNotEmptyFile();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gfx90a", "gfx1030"})
    void amdCodeKeepsSubnormalsAndSpillsNothing(String processor) throws Exception {
        Path builtins = Path.of("/usr/lib/clc/amdgcn--amdhsa.bc");
        require(CLANG);
        require(builtins);
        for (KernelProgram program : KernelProgram.ALL.values()) {
            if (!program.ptx().contains("mma.sync")) {
                Path source = Files.writeString(folder.resolve("program.cl"), program.source());
                String command = String.join(
                        " ",
                        CLANG + " -cl-std=CL1.2 -O3 -S -o - -target amdgcn--amdhsa -nogpulib -mcpu=" + processor,
                        WARNINGS,
                        OpenClContext.EXACT_DIVISION,
                        "-Xclang -mlink-builtin-bitcode -Xclang " + builtins,
                        source.toString());

                String assembly = Subprocess.output(List.of(command.split(" ")));

                assertThat(distinct("denorm_mode_32 \\d", assembly))
                        .as(program.name())
                        .containsExactly("denorm_mode_32 3");
                assertThat(distinct("(?<=spill_count: )\\d+", assembly))
                        .as(program.name())
                        .containsExactly("0");
                assertThat(distinct("v_ma[cd][a-z]*_f32", assembly))
                        .as(program.name())
                        .isEmpty();
            }
        }
    }
}
