package computer.autonet.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentRootTest {
    private static final String TABLE = "x,y\n1,a\n2,b\n";

    @TempDir
    Path outside;

    private Path folder;
    private AgentRoot root;

    @BeforeEach
    void open() throws IOException {
        folder = Files.createDirectory(outside.resolve("root")).toRealPath();
        Files.writeString(outside.resolve("table.csv"), TABLE);
        root = new AgentRoot(
                folder,
                new SecretFiles(
                        new ProfileStore(folder.resolve("profiles")), List.of(write("phrase", "two long\nlines\n"))));
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), text);
    }

    private void refused(String... names) {
        for (String name : names) {
            assertThatThrownBy(() -> root.readable(name), name).hasMessageStartingWith("PATH_REFUSED");
        }
    }

    private String zipped(String name) throws IOException {
        try (var zip = new ZipOutputStream(Files.newOutputStream(folder.resolve(name + ".zip")))) {
            zip.putNextEntry(new ZipEntry(name));
            Files.copy(folder.resolve(name), zip);
        }
        return name + ".zip";
    }

    @Test
    void ordinaryDataAndLinksWithinTheRootAreRead() throws IOException {
        Path table = write("data/a.csv", TABLE);
        write("data/README", "Our sales.\n");
        write("data/.git/ORIG_HEAD", "ab".repeat(20));
        write("row.jsonl", "{\"gateway\":\"stripe\"}");
        Files.createSymbolicLink(folder.resolve("link"), table);
        Files.createSymbolicLink(folder.resolve("data/loop"), table.getParent());
        for (String name : List.of("link", "./data/a.csv", table.toString())) {
            assertThat(root.readable(name)).isEqualTo(table);
        }
        for (String name : List.of("data", "row.jsonl", zipped("link"))) {
            assertThat(root.readable(name)).exists();
        }
    }

    @Test
    void noPathOrLinkLeavesTheRoot() throws IOException {
        Files.createSymbolicLink(folder.resolve("up"), outside);
        Files.createSymbolicLink(folder.resolve("dangling"), outside.resolve("absent"));
        Files.createSymbolicLink(
                write("parts/.a=1/part-0.csv", TABLE).resolveSibling("part-1.csv"), outside.resolve("table.csv"));
        Files.createSymbolicLink(write("other/a.csv", TABLE).resolveSibling("more"), folder.resolve("parts"));
        Files.createSymbolicLink(folder.resolve("shown"), write(".env", TABLE));
        refused(
                "../table.csv",
                outside.resolve("table.csv").toString(),
                "up/table.csv",
                "parts",
                "other",
                ".env",
                "shown");
        for (String name : List.of("../new", "up/new", "dangling", "dangling/new", ".autonet/new", "profiles/new")) {
            assertThatThrownBy(() -> root.unused(name), name).hasMessageStartingWith("PATH_REFUSED");
        }
        assertThatThrownBy(() -> root.unused("other/a.csv")).hasMessageStartingWith("FILE_EXISTS");
        Files.createSymbolicLink(folder.resolve(".autonet"), outside);
        assertThatThrownBy(() -> root.state("requests")).hasMessageStartingWith("PATH_REFUSED");
    }

    @Test
    void secretsAreRefusedUnderAnyNameAndInArchives() throws IOException {
        Pkcs12Keys.create(folder.resolve("a.csv"), "a long password".toCharArray());
        Files.writeString(
                folder.resolve("b.csv"), "Hello,\n> -----BEGIN AUTONET INVITATION-----\n", StandardCharsets.UTF_16);
        write("c.csv", "correct horse, battery\r\n");
        write("d.csv", "-----BEGIN PRIVATE KEY-----\nAAAA\n");
        for (String name : List.of("a.csv", "b.csv", "c.csv", "d.csv")) {
            try (var gzip = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name + ".gz")))) {
                Files.copy(folder.resolve(name), gzip);
            }
            refused(name, name + ".gz", zipped(name), zipped(zipped(name + ".gz")));
        }
        Files.createLink(folder.resolve("e.csv"), folder.resolve("phrase"));
        write("parts/part-0.csv", "ab".repeat(32) + "\n");
        write("copy/profile.json", "{\n  \"gateway\" : \"127.0.0.1:1\"\n}\n");
        refused("phrase", "e.csv", "parts");
        for (String parent : List.of("copy", "profiles/bob", "studies/0123456789abcdef-01234567")) {
            refused(write(parent + "/rows.csv", TABLE).toString());
        }
    }

    @Test
    void aRootBehindALinkIsAlsoKnownByItsTypedName() throws IOException {
        Path table = write("a.csv", TABLE);
        Path link = Files.createSymbolicLink(outside.resolve("link"), folder);
        Files.createSymbolicLink(folder.resolve("out.csv"), outside.resolve("table.csv"));
        root = new AgentRoot(link, new SecretFiles(new ProfileStore(folder.resolve("profiles")), List.of()));

        assertThat(root.readable(link.resolve("a.csv").toString())).isEqualTo(table);
        refused(outside.resolve("table.csv").toString(), link.resolve("out.csv").toString(), link + "/../table.csv");
    }
}
