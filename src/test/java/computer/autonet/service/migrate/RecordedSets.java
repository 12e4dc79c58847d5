package computer.autonet.service.migrate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Hash;
import computer.autonet.compat.Released;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import computer.autonet.testkit.TestData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The data that commit d170c4c wrote. */
final class RecordedSets {
    private RecordedSets() {}

    /** Unpacks {@code node} or {@code demo} into a folder of that name. Only the node is in the repository. */
    static Path unpack(String name, Path parent) throws IOException, InterruptedException {
        String file = "compat/d170c4c/" + name + ".tar.gz";
        Path archive = name.equals("node") ? Path.of("src/test/resources", file) : TestData.require(file);
        Path folder = Files.createDirectories(parent.resolve(name));
        Released.unpack(archive, folder);
        return folder;
    }

    /** The modification time and content of everything in a folder. */
    static Map<Path, String> fingerprint(Path folder) throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.toList()) {
                files.put(
                        file,
                        Files.getLastModifiedTime(file) + " "
                                + (Files.isDirectory(file) ? "" : Hash.digest(Files.readAllBytes(file))));
            }
        }
        return files;
    }

    /** Runs a command line whose words contain no spaces, and parses its result. */
    static JsonNode run(String line) throws IOException {
        String printed = Printed.by((line + " --json").split(" ", -1));
        return new ObjectMapper()
                .readTree(printed.lines()
                        .filter(text -> text.startsWith("{"))
                        .findFirst()
                        .orElseThrow());
    }

    static String refused(String line) {
        return SingleNode.refused(line.split(" ", -1));
    }
}
