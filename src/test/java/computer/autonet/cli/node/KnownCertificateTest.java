package computer.autonet.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.cli.ClientCommands;
import computer.autonet.terminal.profile.ProfileOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class KnownCertificateTest {
    @Test
    void invite08AWorkerTrustsItsFlagThenWhatItSawThenItsProfile(@TempDir Path folder) throws IOException {
        Hash saved = Hash.digest("saved");
        Files.writeString(
                Files.createDirectory(folder.resolve("bob")).resolve("profile.json"),
                "{\"gateway\": \"127.0.0.1:9090\", \"identity\": \"bob\", \"checkpoint\": \"" + saved + "\"}");
        var worker = new WorkerCommand();
        CommandLine line = ClientCommands.shape(new CommandLine(worker));
        line.parseArgs("--auto", "--profile=bob");
        System.setProperty("autonet.profiles", folder.toString());
        try {
            ProfileOption.apply(line);
        } finally {
            System.clearProperty("autonet.profiles");
        }
        var known = new KnownCertificate(folder.resolve("work"));

        assertThat(known.trusted(null, worker.gateway)).contains(saved);
        known.write(Hash.digest("seen"));
        assertThat(known.trusted(null, worker.gateway)).contains(Hash.digest("seen"));
        assertThat(known.trusted(Hash.digest("typed").toHex(), worker.gateway)).contains(Hash.digest("typed"));
    }
}
