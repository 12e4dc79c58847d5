package computer.autonet.service.migrate;

import static computer.autonet.service.migrate.RecordedSets.fingerprint;
import static computer.autonet.service.migrate.RecordedSets.refused;
import static computer.autonet.service.migrate.RecordedSets.unpack;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands recognise the data of commit d170c4c and leave it alone. */
@Tag("compat")
@Timeout(600)
class EarlierReleaseTest {
    private static final String CURRENT_EXPORT = "src/test/resources/logs/v1/acts";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "verify ~/node/export",
                "dao recount ~/node/export",
                "restore ~/node/export --config ~/new.conf",
                "restore " + CURRENT_EXPORT + " --config ~/old.conf",
                "program resurrect ~/node/export --config ~/new.conf",
                "network certify --network ~/node/net --node a",
                "node --genesis ~/node/net/genesis.json --config ~/old.conf",
                "node --genesis " + CURRENT_EXPORT + "/genesis.json --config ~/old.conf",
                "demo --rounds 2 --data-dir ~/demo/demo",
                "demo --programs --data-dir ~/demo/demo",
                "demo --data-dir ~/node/data"
            })
    void migrate01ACommandNamesMigrateAndChangesNothing(String line) throws Exception {
        if (line.contains("~/demo")) {
            unpack("demo", folder);
        }
        settings("old.conf", unpack("node", folder).resolve("data"));
        settings("new.conf", folder.resolve("new"));
        var before = fingerprint(folder);

        assertThat(refused(line.replace("~", folder.toString())))
                .contains("EARLIER_RELEASE: " + folder, "an earlier release", "autonet migrate");
        assertThat(fingerprint(folder)).isEqualTo(before);
    }

    @Test
    void jrn13TheJournalOfAnotherNetworkIsRefusedBeforeRocksDbOpensIt() throws Exception {
        Path settings = settings("node.conf", folder.resolve("data"));
        Path journal = Files.createDirectories(folder.resolve("data/journal"));
        Files.writeString(journal.resolve("network"), Hash.digest("another network") + "\n");

        assertThat(refused("node --genesis " + CURRENT_EXPORT + "/genesis.json --config " + settings))
                .contains("JOURNAL_OTHER_NETWORK: ");
        assertThat(journal.toFile().list()).containsExactly("network");
    }

    private Path settings(String name, Path data) throws IOException {
        return Files.writeString(
                folder.resolve(name),
                "autonet { data-dir = \"" + data + "\", gateway.port = 0, operator.port = 0, cluster.port = 0 }");
    }
}
