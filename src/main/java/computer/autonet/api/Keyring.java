package computer.autonet.api;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.SigningKey;
import java.nio.file.Path;

/** Identities by name, which sign and pay on a network. */
public interface Keyring {
    /** Opens a keystore that {@code autonet key create} or {@code network join} wrote. */
    static Keyring open(Path file, char[] password) {
        KeyFiles.Store store = AutonetException.guard(() -> new Pkcs12KeyFiles().open(file, password.clone()));
        return new Keyring() {
            @Override
            public Path file() {
                return file;
            }

            @Override
            public SigningKey signer(String name) {
                return AutonetException.guard(() -> store.signer(name));
            }
        };
    }

    /** The keystore's file. A federation's member keeps its work folders and a copy of its ledger entries beside it. */
    Path file();

    /** The signing key with this name. */
    SigningKey signer(String name);

    /** The identity with this address of 64 hexadecimal digits, or else with this name. */
    default Identity identity(String addressOrName) {
        return addressOrName.matches("\\p{XDigit}{64}")
                ? new Identity(Hash.ofHex(addressOrName))
                : signer(addressOrName).identity();
    }
}
