package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.terminal.FileIds;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Roots that the JavaScript library ipfs-unixfs-importer 17.1.1 computes for the same bytes, sizes of blocks and lists. */
class CarFileTest {
    @TempDir
    Path folder;

    private Path file(int size) throws IOException {
        var bytes = new byte[size];
        for (int i = 0; i < size; i++) {
            bytes[i] = (byte) (i * 31 + (i >>> 8));
        }
        return Files.write(folder.resolve("file"), bytes);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 262144, 174, bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku",
        "1, 262144, 174, bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu",
        "262144, 262144, 174, bafkreicyf2rsjlabvogs5vfihpzfegm2q5hjwrohaneftr2crm6gsnlznm",
        "262145, 262144, 174, bafybeidgoqoyg4yhalu6oks2gnsjbs74tnoepwkl77plj4i4rd6lhvt424",
        "1000000, 262144, 174, bafybeif47thwqop25vmml3tn3rekom7ximqq3dk7jh2dyrk7nkksmsqtjq",
        "178176, 1024, 174, bafybeih4qsl3lhfe36gkg4yqa7klsvrsn6akbhbis25iroxm7itavqzwja",
        "178177, 1024, 174, bafybeidbgdv6psehct5mkihhy6c2l45rcpcseokwu72fheswbwhz6k6wci",
        "10000, 10, 3, bafybeiaxwb3patodvf56onvz3qat43ktr7noxr2xjvdyno4iooxzhogdsa",
        "270, 10, 3, bafybeigjx6nkslmv6f72yl6pavefiq7bx5gfiqkofadq5zjhwibcmufnni",
        "271, 10, 3, bafybeigfj5ozqrwf5inoamro7oejknrwdpnunaanlxux5mlpl2rtgnzqjq",
    })
    void blob11TheRootIsThatOfIpfs(int size, int block, int links, String root) throws IOException {
        assertThat(CarFile.write(file(size), folder.resolve("file.car"), block, links))
                .isEqualTo(root);
    }

    /** Reads an archive, checks the hash of each block, and prints the root and the content's SHA-256. */
    private static final String READER = """
        import { createHash } from 'node:crypto'
        import { readFileSync } from 'node:fs'
        import { CarReader } from '@ipld/car'
        import { exporter } from 'ipfs-unixfs-exporter'
        const car = await CarReader.fromBytes(readFileSync(process.argv[2]))
        const [root] = await car.getRoots()
        const blocks = { get: async function * (cid) {
          const { bytes } = await car.get(cid)
          if (!createHash('sha256').update(bytes).digest().equals(cid.multihash.digest)) throw new Error(cid + ' has other bytes')
          yield bytes
        } }
        const content = createHash('sha256')
        for await (const part of (await exporter(root, blocks)).content()) content.update(part)
        console.log(root.toString(), content.digest('hex'))
        """;

    @Test
    void blob11ForeignLibrariesReadTheArchive() throws Exception {
        Path libraries = Path.of("contracts");
        assumeTrue(
                Files.isDirectory(libraries.resolve("node_modules/@ipld/car")),
                "left out: @ipld/car, a foreign library, is not installed; run npm ci in contracts/");
        Path file = file(50_000_000);
        Path archive = folder.resolve("file.car");
        String root = CarFile.write(file, archive);
        Process node = new ProcessBuilder("node", "--input-type=module", "-", archive.toString())
                .directory(libraries.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = node.getOutputStream()) {
            in.write(READER.getBytes(StandardCharsets.UTF_8));
        }
        String said = new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(said.strip()).isEqualTo(root + " " + FileIds.of(file));
    }
}
