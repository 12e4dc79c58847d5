package computer.autonet.cli.train;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.api.Keyring;
import computer.autonet.base.Identity;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.KeystoreOptions;
import java.nio.file.Path;

/** Asks for the password only when a key is needed. */
record FlagKeyring(KeystoreOptions flags) implements Keyring {
    @Override
    public Path file() {
        return flags.keystore;
    }

    @Override
    public SigningKey signer(String name) {
        return flags.signer(new Pkcs12KeyFiles(), name);
    }

    @Override
    public Identity identity(String addressOrName) {
        return new Identity(flags.owner(new Pkcs12KeyFiles(), addressOrName));
    }
}
