import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainer;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes folders as the layers of an image, in an OCI archive whose bytes follow from theirs:
 * {@code Image OUT.tar NAME:TAG ARCHITECTURE CACHE VARIABLES LAYER...}, where VARIABLES is a file of NAME=VALUE lines.
 */
final class Image {
    /** A user without rights, as Kubernetes' level "restricted" demands. */
    private static final String USER = "10001:10001";

    private Image() {}

    public static void main(String[] arguments) throws Exception {
        var image = Jib.fromScratch()
                .setFormat(ImageFormat.OCI)
                .setPlatforms(Set.of(new Platform(arguments[2], "linux")))
                .setCreationTime(Instant.EPOCH)
                .setUser(USER)
                .setWorkingDirectory(AbsoluteUnixPath.get("/autonet"))
                .setEnvironment(Map.of("AUTONET_DATA_DIR", "/data", "PATH", "/jre/bin", "LANG", "C.UTF-8"))
                .setEntrypoint("java", "@/autonet/run")
                .setProgramArguments("node")
                .setExposedPorts(Port.tcp(9090), Port.tcp(9092), Port.tcp(9093), Port.tcp(25520));
        for (String line : Files.readAllLines(Path.of(arguments[4]))) {
            String[] variable = line.split("=", 2);
            image.addEnvironmentVariable(variable[0], variable[1]);
        }
        for (String layer : List.of(arguments).subList(5, arguments.length)) {
            image.addFileEntriesLayer(layer(Path.of(layer)));
        }
        JibContainer written = image.containerize(Containerizer.to(
                        TarImage.at(Path.of(arguments[0])).named(arguments[1]))
                .setOfflineMode(true)
                // Layers that are as they were need not be packed again.
                .setApplicationLayersCache(Path.of(arguments[3]))
                .setToolName("autonet"));
        System.out.println(written.getDigest());
    }

    private static FileEntriesLayer layer(Path folder) throws IOException {
        var layer = FileEntriesLayer.builder().setName(folder.getFileName().toString());
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(each -> !each.equals(folder)).sorted().toList()) {
                boolean runs = Files.isDirectory(file) || Files.isExecutable(file);
                layer.addEntry(
                        file,
                        AbsoluteUnixPath.get("/" + folder.relativize(file)),
                        FilePermissions.fromOctalString(runs ? "755" : "644"));
            }
        }
        return layer.build();
    }
}
