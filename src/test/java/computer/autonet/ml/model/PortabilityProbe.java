package computer.autonet.ml.model;

import computer.autonet.ml.model.jepa.ConvJepaFamily;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.ml.model.llama.SampleDecoder;
import computer.autonet.ml.model.llama.grpo.SampleGrpo;
import computer.autonet.ml.model.trees.SampleTrees;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.OuterMomentum;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the vector width and the hashes of runs that are large enough for threads, micro-batches and the JIT compiler. */
public final class PortabilityProbe {
    /** These define class cpu-2. Code that changes one needs a new family name. */
    public static final String HASHES = """
            LLAMA bf23b72c06da220add61c4012d63c095
            GENERATION 580721a7e56aa6bc145df2b6c25c984d
            GRPO 132ebe671a31c5c8f2ea83ae3404db26
            JEPA 92adef09ca953b82c7329bebc3d7bf45
            CONV_JEPA ecb9ee035056afd52ddd3669ee837a9f
            ROUNDS 6cd13133a5c1bc266ff54834272d2845
            TREES 8b9ad293c9ae7fc1 bad0e43110ee8ef1 19c9132c585cc17c
            POISSON 1d8f5da3e169c661 3d0d67b5d903f075
            TWEEDIE 32de9bcba13fa502 ba24c605d563a462
            GAMMA cc31007fa01b0dad 83b4ee7b11a0149f
            TAGS 9345d7c1e6121b90 d8d97cc01e9984ed
            TABLE 9d1e22b1b67549537e79160507f4a411
            REGRESSION 85ac652b95065117d0085758ccf8225d
            IMAGE f5a6e502b81bb7190c1eedd7adce2eb1
            TINY_IMAGE 36053df17bfb66bb157dfe84e6c3f754
            GRAPH a0a7d05066f50a9c10c7ee63cf7e12cc
            FROZEN_RESNET aa54f4c10e39c22a787e4c1fa5e89f5a
            FROZEN_VIT 360b87977115bc2e501c8a67cf8ca31a
            FROZEN_TEXT 3bebdbae3dda4b7aaafd92456a5c2b19
            LORA_TEXT 98dee5dd7ff5bbfdced0e9d742df86bc
            TEXT_AND_TABLE 68e766552ead121fd68df75228a42d4f
            """;

    private PortabilityProbe() {}

    /** Runs the probe on the Java kernels, with the launcher's flag for the Vector API; {@code java} is the command with its options. */
    static String run(String... java) throws IOException, InterruptedException {
        return runOn("java", System.getProperty("java.class.path"), java);
    }

    static String runOn(String kernels, String classPath, String... java) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("env", "AUTONET_KERNELS=" + kernels));
        command.addAll(List.of(java));
        command.addAll(List.of(
                "-XX:+UseSerialGC",
                "-Xmx256m",
                "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                "-cp",
                classPath,
                PortabilityProbe.class.getName()));
        return Subprocess.output(command);
    }

    private static String encoderHash(String name, ReproducibleFamily family, int threads) {
        KnownAnswer small = family.knownAnswer();
        var run = new KnownAnswer(
                small.design(), RandomExamples.of(small.examples().schema(), 40, 2), "");
        return name + " " + run.compute(family, threads).substring(0, 32) + "\n";
    }

    /** Three rounds with outer momentum, a relative epsilon and eight-bit updates. */
    private static String roundsHash() {
        var optimization = new Optimization(700_000, 3_000_000, true);
        var plan = new TrainingPlan(SampleModel.TABLE.design().manifest(), 1, 2, 4, 20_000, 2, optimization, List.of());
        CpuModel model = SampleModel.TABLE.open();
        Parameters base = Parameters.of(model.initial(1));
        Parameters previous = base;
        for (int round = 0; round < 3; round++) {
            Parameters start = OuterMomentum.start(base, previous, optimization.momentumMicros());
            TrainingPoint end = model.advance(plan, TrainingPoint.start(start.toArray()), SampleModel.TABLE.examples(8))
                    .end();
            previous = base;
            base = optimization.decodeUpdate(start, optimization.encodeUpdate(start, Parameters.of(end.parameters())));
        }
        return "ROUNDS " + HexFormat.of().formatHex(base.id().hash().toArray(), 0, 16) + "\n";
    }

    static String hashes(int threads) {
        return SampleDecoder.hashes(threads)
                + SampleGrpo.hash(threads)
                + encoderHash("JEPA", new JepaFamily(), threads)
                + encoderHash("CONV_JEPA", new ConvJepaFamily(), threads)
                + roundsHash()
                + SampleTrees.hashes(threads)
                + SampleTarget.hashes(threads)
                + Stream.of(SampleModel.values())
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
