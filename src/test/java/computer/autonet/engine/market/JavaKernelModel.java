package computer.autonet.engine.market;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.tensor.kernel.CpuFeatures;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** Checks a pretrained function's answers in another JVM, on the Java kernels and from the function's blobs. Each is checked once. */
public final class JavaKernelModel implements MarketModel {
    private static final HexFormat HEX = HexFormat.of();

    private final Path folder;
    private final MarketFunction function;
    private final Map<List<Bytes>, Output> outputs = new HashMap<>();

    /** Copies the blobs to an existing folder. */
    public JavaKernelModel(Path folder, ModelManifest manifest, BlobSource blobs) {
        this.folder = folder;
        this.function = new MarketFunction.Model(manifest);
        try {
            for (BlobRef blob : function.blobs()) {
                Files.write(
                        file(folder, blob),
                        blobs.read(blob).toCompletableFuture().join());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path file(Path folder, BlobRef blob) {
        return folder.resolve(blob.id().hash().toHex());
    }

    @Override
    public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
        throw new AssertionError("a juror must pass on the claimed answer");
    }

    @Override
    public Output recompute(Bytes request, int maxUnits, Bytes claimed, BooleanSupplier cancelled) {
        return outputs.computeIfAbsent(List.of(request, claimed), absent -> {
            try {
                List<String> lines = Subprocess.output(List.of(
                                "env",
                                "AUTONET_KERNELS=java",
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:+UseSerialGC",
                                "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED",
                                "-Dai.djl.offline=true",
                                "-cp",
                                System.getProperty("java.class.path"),
                                JavaKernelModel.class.getName(),
                                folder.toString(),
                                HEX.formatHex(function.toBytes()),
                                HEX.formatHex(request.toArray()),
                                Integer.toString(maxUnits),
                                HEX.formatHex(claimed.toArray())))
                        .lines()
                        .toList();
                assertThat(lines.get(0)).startsWith("Java");
                return new Output(Bytes.of(HEX.parseHex(lines.get(1))), Integer.parseInt(lines.get(2)));
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    public static void main(String[] arguments) throws IOException {
        var function = (MarketFunction.Model) MarketFunction.parse(HEX.parseHex(arguments[1]));
        List<byte[]> contents = new ArrayList<>();
        for (BlobRef blob : function.blobs()) {
            contents.add(Files.readAllBytes(file(Path.of(arguments[0]), blob)));
        }
        BlobSource blobs = BlobSource.of(contents);
        try (MarketModel model = ModelLoader.cpu(1).sold(function.manifest(), function.parameters(blobs), blobs)) {
            Output output = model.recompute(
                    Bytes.of(HEX.parseHex(arguments[2])),
                    Integer.parseInt(arguments[3]),
                    Bytes.of(HEX.parseHex(arguments[4])),
                    () -> false);
            System.out.println(CpuFeatures.kernelDescription());
            System.out.println(HEX.formatHex(output.bytes().toArray()));
            System.out.println(output.units());
        }
    }
}
