package computer.autonet.engine.market;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Output;
import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.ml.tensor.CpuFeatures;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Computes a pretrained model's answers in another JVM, on the Java kernels. Equal requests are computed once. */
final class JavaKernelModel implements MarketModel {
    private final Path folder;
    private final Quantization quantization;
    private final Map<Bytes, Output> answers = new HashMap<>();

    JavaKernelModel(Path folder, Quantization quantization) {
        this.folder = folder;
        this.quantization = quantization;
    }

    @Override
    public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        return answers.computeIfAbsent(request, absent -> {
            try {
                List<String> lines = Subprocess.output(List.of(
                                "env",
                                "AUTONET_KERNELS=java",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:+UseSerialGC",
                                "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                                "-cp",
                                System.getProperty("java.class.path"),
                                JavaKernelModel.class.getName(),
                                folder.toString(),
                                quantization.name(),
                                HexFormat.of().formatHex(request.toArray()),
                                Integer.toString(maxUnits)))
                        .lines()
                        .toList();
                assertThat(lines.get(0)).startsWith("Java");
                return new Output(Bytes.of(HexFormat.of().parseHex(lines.get(1))), Integer.parseInt(lines.get(2)));
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    public static void main(String[] arguments) {
        SavedModel saved = Quantization.valueOf(arguments[1]).apply(LanguageModels.load(arguments[0], note -> {}));
        try (MarketModel model = MarketModelLoader.open(saved, 1)) {
            Output output = model.answer(
                    Bytes.of(HexFormat.of().parseHex(arguments[2])), Integer.parseInt(arguments[3]), () -> false);
            System.out.println(CpuFeatures.kernelDescription());
            System.out.println(HexFormat.of().formatHex(output.bytes().toArray()));
            System.out.println(output.units());
        }
    }
}
