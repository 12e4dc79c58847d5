package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.Topic;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags that select the voter whose open ballots are listed. */
@Topic("Reminders")
final class VoterOptions {
    @Mixin
    KeystoreOptions keystore = new KeystoreOptions();

    @Option(
            names = "--for",
            paramLabel = "OWNER",
            description = "The voter to remind: an address or a name in the keystore.")
    @Nullable
    String owner;

    Optional<Identity> voter(KeyFiles files) {
        return Optional.ofNullable(owner).map(who -> new Identity(keystore.owner(files, who)));
    }
}
