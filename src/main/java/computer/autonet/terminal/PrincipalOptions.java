package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeyFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Flags that select the account of a command when it is not the signer's. */
@Topic("Mandate")
public final class PrincipalOptions {
    @Option(
            names = "--for",
            paramLabel = "OWNER",
            description = "Account owner: an address or a name in the keystore (default: you).")
    @Nullable
    String owner;

    public Hash owner(SignerOptions signer, KeyFiles files) {
        return owner == null ? signer.key(files).identity().address() : signer.owner(files, owner);
    }

    /** A mandate that one holds stands in the account of another, who must be named. */
    public void require() {
        if (owner == null) {
            throw CliException.users(
                    "USAGE", "a mandate that you hold is in another account", "name its owner with --for OWNER");
        }
    }
}
