package computer.autonet.port.keys;

import computer.autonet.base.CodedException;
import java.io.Serial;
import org.jspecify.annotations.Nullable;

/** A keystore failure, as {@code CODE: cause; remedy}. */
public final class KeysException extends CodedException {
    @Serial
    private static final long serialVersionUID = 1;

    /** The code of an error about keys. */
    public enum Reason {
        /** The password does not open the keystore. */
        PASSWORD_WRONG,
        /** The password has characters that keystores hold in different ways. */
        PASSWORD_NOT_ASCII,
        /** There is no keystore at that path. */
        FILE_MISSING,
        /** There is one already. */
        FILE_EXISTS,
        /** The file is no keystore, or was damaged. */
        FILE_DAMAGED,
        /** The file cannot be read or written. */
        FILE_INACCESSIBLE,
        /** The keystore holds an identity of that name. */
        NAME_TAKEN,
        /** The keystore holds no identity of that name. */
        NAME_UNKNOWN,
        /** The name has other characters than it may. */
        NAME_INVALID,
        /** The key is of a sort that Autonet does not sign with. */
        KEY_UNSUPPORTED
    }

    private final Reason reason;

    public KeysException(Reason reason, String found, String remedy, @Nullable Throwable cause) {
        super(reason.name(), found, remedy);
        initCause(cause);
        this.reason = reason;
    }

    public Reason reason() {
        return reason;
    }
}
