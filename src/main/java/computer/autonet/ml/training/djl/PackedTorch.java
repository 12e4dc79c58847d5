package computer.autonet.ml.training.djl;

import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.port.file.Renames;
import computer.autonet.port.training.TrainingException;
import java.io.BufferedInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.tukaani.xz.XZInputStream;

/** PyTorch's optional wheel, whose libraries are xz files to keep it small. DJL unpacks only plain ones. */
final class PackedTorch {
    private PackedTorch() {}

    /**
     * Unpacks the xz files, if there are any, to the folder in which DJL looks. The caller holds the cache's lock.
     *
     * @throws TrainingException ENGINE_UNAVAILABLE if the class path has no PyTorch in either form
     */
    static void unpack(ClassLoader jars, Path cache) throws IOException {
        Properties torch = describe(jars);
        String flavor = torch.getProperty("flavor");
        String platform = torch.getProperty("classifier");
        String source = "pytorch/" + flavor + "/" + platform + "/";
        List<String> libraries = List.of(torch.getProperty("libraries", "").split(",", -1));
        Path folder = cache.resolve("pytorch").resolve(torch.getProperty("version") + "-" + flavor + "-" + platform);
        if (jars.getResource(source + libraries.get(0) + ".xz") == null) {
            return;
        }
        Path draft = Files.createDirectories(folder).resolve("unpacking");
        for (String library : libraries) {
            if (!Files.exists(folder.resolve(library))) {
                try (var in = new XZInputStream(
                                new BufferedInputStream(jars.getResourceAsStream(source + library + ".xz")));
                        var out = new FileOutputStream(draft.toFile())) {
                    in.transferTo(out);
                    out.getFD().sync();
                }
                Renames.move(draft, folder.resolve(library));
            }
        }
    }

    private static Properties describe(ClassLoader jars) throws IOException {
        try (InputStream in = jars.getResourceAsStream("native/lib/pytorch.properties")) {
            if (in == null) {
                TorchPlatform.requireSupported(System.getProperty("os.name"), System.getProperty("os.arch"));
                throw new TrainingException(
                        TrainingException.Reason.ENGINE_UNAVAILABLE,
                        "this model needs PyTorch, which is not installed",
                        "add its wheel with pip install DIR/pytorch/*.whl, use the release archive or the full image,"
                                + " or add " + OptionalLibrary.PYTORCH.coordinates()
                                + " to your project's dependencies");
            }
            var properties = new Properties();
            properties.load(in);
            return properties;
        }
    }
}
