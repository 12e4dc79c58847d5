package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What operators get: the archive for servers, and the image without PyTorch. Both begin with a build in this checkout. */
@Tag("kubernetes")
@Tag("alone")
class DeployTest {
    private static final long MOST_BYTES = 250_000_000;

    @TempDir
    private Path folder;

    private static String says(Path place, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(place.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said.strip();
    }

    private static String last(String lines) {
        return lines.substring(lines.lastIndexOf('\n') + 1);
    }

    @Test
    void theArchiveForServersRunsWhereItIsUnpacked() throws Exception {
        Path archive = Path.of(last(says(Path.of("."), "deploy/release")));
        try {
            assertThat(says(archive.resolveSibling(""), "sha256sum", "-c", archive + ".sha256"))
                    .endsWith("OK");
            says(folder, "tar", "-xzf", archive.toString());
        } finally {
            Files.delete(archive);
            Files.deleteIfExists(Path.of(archive + ".sha256"));
        }
        String name = archive.getFileName().toString().replace(".tar.gz", "");
        Path unpacked = folder.resolve(name);
        assertThat(says(unpacked, "./autonet", "--version"))
                .as("the first command")
                .startsWith("archiving classes");
        assertThat(says(unpacked, "./autonet", "--version"))
                .startsWith(name.replaceFirst("-", " ") + " (commit ")
                .isEqualTo(last(says(Path.of("."), "./autonet", "--version")));
        assertThat(unpacked.resolve("share/autonet.1"))
                .content(StandardCharsets.UTF_8)
                .contains(".SH autonet train");
        assertThat(says(unpacked, "./autonet", "network", "create", "--out", "mine", "--nodes", "a"))
                .contains("nodes     a");
        assertThat(unpacked.resolve("mine/a.p12")).exists();
        assertThat(unpacked.resolve("lib").toFile().list())
                .as("RocksDB for all platforms, without a classifier")
                .filteredOn(jar -> jar.startsWith("rocksdbjni"))
                .singleElement()
                .asString()
                .matches("rocksdbjni-[0-9.]+jar");
        try (var jar = FileSystems.newFileSystem(unpacked.resolve("lib/autonet.jar"))) {
            for (String platform : List.of("linux-x86_64", "linux-aarch64")) {
                assertThat(jar.getPath("computer/autonet/ml/tensor/native", platform, "libautonet-kernels.so"))
                        .isNotEmptyFile();
            }
        }
        assertThat(unpacked.resolve("README.md")).isNotEmptyFile();
        assertThat(unpacked.resolve("docs/spec/node.md")).isNotEmptyFile();
        assertThat(ReleaseDocsTest.deadLinks(unpacked)).isEmpty();
        assertThat(unpacked.resolve("deploy/cassandra/pom.xml")).isNotEmptyFile();
        assertThat(List.of("autonet.bash", "node.conf", "autonet.1", "autonet.service", "bill-of-materials.json"))
                .allSatisfy(file ->
                        assertThat(unpacked.resolve("share").resolve(file)).isNotEmptyFile());
    }

    @Test
    void theImageWithoutPyTorchIsSmallRunsWithoutRightsHasItsBillAndIsTheSameAtEachBuild() throws Exception {
        assumeTrue(
                System.getProperty("os.name").equals("Linux")
                        && Files.isDirectory(Path.of(System.getProperty("java.home"), "jmods")),
                "the image needs Linux and a JDK with its jmods");
        Path image = folder.resolve("gateway.tar");
        String first = says(Path.of("."), "deploy/image/build", "--gateway", "--no-archive", image.toString());
        assertThat(Files.size(image)).isLessThan(MOST_BYTES);
        Files.delete(image);
        String second = says(Path.of("."), "deploy/image/build", "--gateway", "--no-archive", image.toString());
        assertThat(digest(second)).isEqualTo(digest(first));
        assertThat(Path.of("target/image/program/autonet/run"))
                .as("what java is started with")
                .isNotEmptyFile();
        runsWithoutRightsAndHasItsBill(image);
    }

    private static void runsWithoutRightsAndHasItsBill(Path image) throws Exception {
        Path place = Files.createDirectory(image.resolveSibling("unpacked"));
        says(place, "tar", "-xf", image.toString());
        JsonNode manifest = json(blob(place, json(place.resolve("index.json")).at("/manifests/0")));
        assertThat(json(blob(place, manifest.path("config"))).at("/config/User").asText())
                .as("numbers, since Kubernetes cannot tell whether a name is root")
                .matches("[1-9][0-9]*:[1-9][0-9]*");

        for (JsonNode layer : manifest.path("layers")) {
            says(place, "tar", "-xzf", blob(place, layer).toString(), "--exclude=jre", "--exclude=lib*");
        }
        JsonNode bill = json(place.resolve("autonet/bill-of-materials.json"));
        assertThat(bill.path("bomFormat").asText()).isEqualTo("CycloneDX");
        assertThat(bill.at("/metadata/component/name").asText()).isEqualTo("autonet");
        assertThat(bill.path("components").findValuesAsText("name")).contains("picocli", "rocksdbjni");
    }

    /** The file that an OCI descriptor names. */
    private static Path blob(Path unpacked, JsonNode descriptor) {
        return unpacked.resolve("blobs")
                .resolve(descriptor.path("digest").asText().replace(':', '/'));
    }

    private static JsonNode json(Path file) throws IOException {
        return new ObjectMapper().readTree(file.toFile());
    }

    private static String digest(String said) {
        return said.lines()
                .filter(line -> line.startsWith("digest "))
                .findFirst()
                .orElseThrow(() -> new AssertionError(said));
    }
}
