package computer.autonet.ml.tensor.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Subprocess;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java kernels keep their vectors in registers. A kernel that allocates them gives the same bits, many times slower. */
class KernelAllocationTest {
    private static final Pattern COMPILER_FLAG = Pattern.compile("-XX:(Tier[34]|CompileCommand)[^\\s'\"]+");
    private static final Pattern COLLECTION = Pattern.compile("(\\d+)M->(\\d+)M");
    private static final int WARM_ROUNDS = 2;
    private static final int ROUNDS = 4;
    private static final int STEPS = 8;

    /** Twice what the activations take. */
    private static final long MAX_MEBIBYTES_PER_STEP = 45;

    @TempDir
    Path folder;

    @BeforeEach
    void requireAvx2() throws IOException {
        Path processor = Path.of("/proc/cpuinfo");
        assumeTrue(Files.exists(processor) && Files.readString(processor).contains(" avx2"), "needs Linux and AVX2");
    }

    @Test
    @Tag("integration")
    void noKernelNeedsTypeProfilesToAvoidAllocation() throws Exception {
        String bytesPerCall = Subprocess.output(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--add-modules=jdk.incubator.vector",
                "-XX:UseAVX=2",
                "-XX:+UseSerialGC",
                "-Xbatch",
                "-XX:TypeProfileWidth=0",
                "-XX:TypeProfileLevel=0",
                "-cp",
                System.getProperty("java.class.path"),
                KernelAllocationProbe.class.getName()));
        // The maximum copies its last vector to an array.
        assertThat(bytesPerCall.lines()).isNotEmpty().allMatch(line -> line.matches("\\w+ 0|max 48"));
    }

    @Test
    @Tag("models")
    void aStepOfLearningFromRewardsAllocatesOnlyItsActivations() throws Exception {
        Path questions = Files.write(
                folder.resolve("questions.jsonl"),
                IntStream.range(0, 100)
                        .mapToObj(i -> "{\"prompt\": \"%d+1\", \"answer\": \"%d\"}".formatted(i, i + 1))
                        .toList());
        assertThat(mebibytesPerStep(questions.toString(), "--reward=number", "--answer-tokens=4"))
                .isBetween(1L, MAX_MEBIBYTES_PER_STEP);
    }

    @Test
    @Tag("models")
    void aStepOfFineTuningAllocatesOnlyItsActivations() throws Exception {
        Path text = Files.write(
                folder.resolve("text.txt"),
                IntStream.range(0, 200)
                        .mapToObj(i -> "After " + i + " comes " + (i + 1) + ".")
                        .toList());
        assertThat(mebibytesPerStep(text.toString(), "--max-tokens=48")).isBetween(1L, MAX_MEBIBYTES_PER_STEP);
    }

    /** Runs {@code train} with the launcher's compiler flags, and sums the garbage of its later rounds, validation included. */
    private long mebibytesPerStep(String... arguments) throws IOException, InterruptedException {
        List<String> flags = new ArrayList<>(List.of(
                "--add-modules=jdk.incubator.vector",
                "-XX:UseAVX=2",
                "-XX:TieredStopAtLevel=4",
                "-XX:+UseSerialGC",
                "-Xmn32m",
                "-Xlog:gc"));
        for (String file : List.of("compute.args", "table-rows.args")) {
            COMPILER_FLAG
                    .matcher(Files.readString(Path.of("deploy/jvm-options", file)))
                    .results()
                    .map(MatchResult::group)
                    .forEach(flags::add);
        }
        List<String> command = new ArrayList<>(List.of(
                "train",
                "--model=" + TinyLlama.write(folder.resolve("base"), 256, 768),
                "--solvers=1",
                "--batch=1",
                "--rounds=" + ROUNDS,
                "--steps=" + STEPS,
                "--out=" + folder.resolve("model"),
                "--data-dir=" + folder.resolve("run")));
        command.addAll(List.of(arguments));
        try (Forked train = Forked.start(
                folder.resolve("log"),
                List.of("env", "AUTONET_KERNELS=java"),
                List.of(),
                flags,
                command.toArray(String[]::new))) {
            assertThat(train.status(600)).as(train.text()).isZero();
            String[] rounds = train.text().split("(?m)^ {4}(" + WARM_ROUNDS + "|" + ROUNDS + ") ", -1);
            assertThat(rounds).hasSize(3);
            long garbage = COLLECTION
                    .matcher(rounds[1])
                    .results()
                    .mapToLong(heap -> Long.parseLong(heap.group(1)) - Long.parseLong(heap.group(2)))
                    .sum();
            return garbage / ((ROUNDS - WARM_ROUNDS) * STEPS);
        }
    }
}
