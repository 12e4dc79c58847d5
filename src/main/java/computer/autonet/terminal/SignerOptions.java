package computer.autonet.terminal;

import computer.autonet.base.Hash;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.crypto.SigningKey;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Flags that select the keystore identity that signs a command. */
@Topic("Keystore")
public final class SignerOptions {
    @Mixin
    public KeystoreOptions keystore = new KeystoreOptions();

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Keystore name of the signing identity; required unless the profile names one.")
    String name = "";

    /** Falls back on the profile's identity; false if there is no signer. */
    public boolean resolve(GivenFlags given) {
        Optional<String> signer = keystore.identity(given.has("--as") ? name : null);
        name = signer.orElse("");
        return signer.isPresent();
    }

    /** What signs. */
    public SigningKey key(KeyFiles files) {
        return keystore.signer(files, name);
    }

    public Hash owner(KeyFiles files, String text) {
        return keystore.owner(files, text);
    }

    /** An owner that may also be a short process id, which the gateway completes. */
    public Hash owner(CliContext context, GatewayOptions gateway, String text) {
        return keystore.owner(context, gateway, text);
    }

    /** The name in the keystore. */
    public String name() {
        return name;
    }

    /**
     * The keystore, opened; the identity is in it.
     *
     * @throws computer.autonet.port.keys.KeysException with NAME_UNKNOWN and what the keystore has
     */
    public KeyFiles.Store open(KeyFiles files) {
        KeyFiles.Store store = keystore.open(files);
        var unused = store.signer(name);
        return store;
    }
}
