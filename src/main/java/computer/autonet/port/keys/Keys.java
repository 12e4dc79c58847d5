package computer.autonet.port.keys;

import computer.autonet.protocol.crypto.SigningKey;
import java.util.List;

/** The named signing identities of a node or user. Thread-safe. */
public interface Keys {
    /** In alphabetical order. */
    List<String> names();

    /**
     * The identity's key.
     *
     * @throws KeysException with {@link KeysException.Reason#NAME_UNKNOWN} or {@link KeysException.Reason#KEY_UNSUPPORTED}
     */
    SigningKey signer(String name);
}
