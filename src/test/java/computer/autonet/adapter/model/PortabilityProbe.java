package computer.autonet.adapter.model;

import computer.autonet.adapter.tensor.CpuFeatures;
import computer.autonet.port.training.TrainingException;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the vector width and the hashes of runs that are large enough for threads, micro-batches and the JIT compiler. */
final class PortabilityProbe {
    /** These define class cpu-2. Code that changes one needs a new family name. */
    static final String HASHES = """
            TABLE a184c4e89c74daee441aa1c3a4de1f3c
            REGRESSION 12d1a035891a497f965ddf55efe99ee6
            IMAGE 8e7d540be8b271c2e2f7d6f8ef6bc655
            TINY_IMAGE 4cfab6efeef5891aeec6173dd68c0138
            FROZEN_TEXT 2987a261a3643dad3c0854e28a811080
            LORA_TEXT 1d635aea3dc28ed7582b800fb5024a7f
            """;

    private PortabilityProbe() {}

    /** Runs the probe with the launcher's flag for the Vector API; {@code java} is the command with its options. */
    static String run(String... java) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(java));
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                PortabilityProbe.class.getName()));
        return Subprocess.output(command);
    }

    static String hashes(int threads) {
        return Stream.of(SampleModel.values())
                .map(sample -> sample + " "
                        + new KnownAnswer(sample.design(), sample.examples(60), "")
                                .compute(sample.family(), threads)
                                .substring(0, 32)
                        + "\n")
                .collect(Collectors.joining());
    }

    public static void main(String[] arguments) {
        try {
            Stream.of(SampleModel.values()).forEach(sample -> KnownAnswer.requireOnce(sample.family()));
            System.out.print(CpuFeatures.vectorBits() + " bits\n" + hashes(1) + hashes(2));
        } catch (TrainingException e) {
            System.out.print(e.getMessage());
        }
    }
}
