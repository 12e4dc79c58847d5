package computer.autonet.adapter.chain;

import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.keys.KeysException;
import computer.autonet.port.keys.KeysException.Reason;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;
import org.web3j.crypto.exception.CipherException;
import org.web3j.protocol.ObjectMapperFactory;

/** One key in the file format of Ethereum wallets (version 3, scrypt), which every wallet program reads. */
public final class WalletFile {
    private static final int SECRET_BYTES = 32;

    /** A wallet has about 500 bytes. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    private WalletFile() {}

    /**
     * The key in the file.
     *
     * @throws KeysException with {@link Reason#FILE_MISSING}, {@link Reason#PASSWORD_WRONG} or {@link Reason#FILE_DAMAGED}
     */
    public static Credentials open(Path file, String password) {
        if (!Files.exists(file)) {
            throw new KeysException(
                    Reason.FILE_MISSING,
                    "there is no wallet file " + file,
                    "name an existing wallet file, or create one",
                    null);
        }
        try {
            org.web3j.crypto.WalletFile wallet =
                    ObjectMapperFactory.getObjectMapper().readValue(read(file), org.web3j.crypto.WalletFile.class);
            WalletForm.require(file, wallet);
            Credentials key = Credentials.create(Wallet.decrypt(password, wallet));
            WalletForm.requireAddress(file, wallet, key);
            return key;
        } catch (CipherException e) {
            throw new KeysException(
                    Reason.PASSWORD_WRONG,
                    "the password does not open " + file,
                    "give the password with which the wallet was made",
                    e);
        } catch (IOException | IllegalArgumentException e) {
            throw new KeysException(
                    Reason.FILE_DAMAGED, file + " is not a wallet file", "name a file of an Ethereum wallet", e);
        }
    }

    private static byte[] read(Path file) {
        try {
            return BoundedInput.read(file, MAX_FILE_BYTES, "a wallet file");
        } catch (IOException e) {
            IoFailure failure = IoFailure.of(e, file);
            throw new KeysException(Reason.FILE_DAMAGED, failure.cause(), failure.remedy(), e);
        }
    }

    /**
     * Makes a new key and writes it, readable by its owner only.
     *
     * @throws KeysException with {@link Reason#FILE_EXISTS} or {@link Reason#FILE_INACCESSIBLE}
     */
    public static Credentials create(Path file, String password, SecureRandom random) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return create(file, password, secret);
    }

    static Credentials create(Path file, String password, byte[] secret) {
        if (Files.exists(file)) {
            throw new KeysException(Reason.FILE_EXISTS, file + " exists", "open it, or name another file", null);
        }
        ECKeyPair pair = ECKeyPair.create(secret);
        try {
            byte[] wallet =
                    ObjectMapperFactory.getObjectMapper().writeValueAsBytes(Wallet.createStandard(password, pair));
            // Whoever pays to its address must be able to count on the key.
            WholeFile.replacePrivate(file, ByteBuffer.wrap(wallet));
        } catch (IOException e) {
            IoFailure failure = IoFailure.of(e, file);
            throw new KeysException(Reason.FILE_INACCESSIBLE, failure.cause(), failure.remedy(), e);
        } catch (CipherException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
        return Credentials.create(pair);
    }
}
