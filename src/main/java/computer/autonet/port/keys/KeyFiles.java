package computer.autonet.port.keys;

import computer.autonet.protocol.crypto.SigningKey;
import java.nio.file.Path;

/** Opens password-protected keystore files. */
public interface KeyFiles {
    /** Keys that can be added to. */
    interface Store extends Keys {
        /**
         * Adds an identity; when this returns it is on disk.
         *
         * @throws KeysException with NAME_TAKEN or NAME_INVALID, or an error of the file
         */
        void add(String name, SigningKey key);

        /**
         * Encrypts all keys under another password, with which the file has to be opened anew.
         *
         * @throws KeysException with PASSWORD_NOT_ASCII or KEY_UNSUPPORTED, or an error of the file; it is unchanged then
         */
        void changePassword(char[] next);

        /** The public key as PEM (RFC 7468). */
        String publicPem(String name);
    }

    /** @throws KeysException with FILE_MISSING, FILE_DAMAGED, FILE_INACCESSIBLE or PASSWORD_WRONG */
    Store open(Path file, char[] password);

    /** @throws KeysException with FILE_EXISTS or FILE_INACCESSIBLE */
    Store create(Path file, char[] password);
}
