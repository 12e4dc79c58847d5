package computer.autonet.cli.identity;

import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.SignerOptions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys that id commands take: keystore names, addresses and the output of {@code id request}. */
final class IdKeyArguments {
    static final String NEW_KEY = "The new key: a keystore name, or the output of id request.";
    private static final Pattern REQUEST = Pattern.compile("request:([0-9a-f]{64})([0-9a-f]{128})");

    private IdKeyArguments() {}

    static String request(KeyConsent consent) {
        return "request:" + consent.key().toHex() + consent.signature().toHex();
    }

    static boolean isRequest(String key) {
        return REQUEST.matcher(key).matches();
    }

    static KeyConsent consent(CliContext context, SignerOptions signer, String key, AutoId id) {
        Matcher request = REQUEST.matcher(key);
        return request.matches()
                ? new KeyConsent(Bytes.ofHex(request.group(1)), Bytes.ofHex(request.group(2)))
                : KeyConsent.of(ed25519(signer.keystore.signer(context.keyFiles(), key)), id);
    }

    static Identity address(CliContext context, SignerOptions signer, String text) {
        if (text.contains(":")) {
            throw CliException.users(
                    "FLAG_INVALID", "'" + text + "' is not a key", "give an address or a keystore name");
        }
        return new Identity(signer.owner(context.keyFiles(), text));
    }

    static Ed25519Key ed25519(SigningKey key) {
        if (key instanceof Ed25519Key usable) {
            return usable;
        }
        throw CliException.users("KEY_INVALID", "an Auto ID needs an Ed25519 key", "make one with key create");
    }
}
