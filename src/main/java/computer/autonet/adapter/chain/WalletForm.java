package computer.autonet.adapter.chain;

import computer.autonet.port.keys.KeysException;
import computer.autonet.port.keys.KeysException.Reason;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.WalletFile;

/**
 * What a wallet file must say before its password is tried: one in another form would be decrypted to nonsense and the
 * password called wrong, and one with other parameters could cost minutes or all memory.
 */
final class WalletForm {
    private static final int VERSION = 3;

    /** scrypt takes 128 n r bytes: wallets are made with 256 MiB, and none needs four times that. */
    private static final long MOST_SCRYPT_BYTES = 1L << 30;

    /** Times that memory is gone through; wallets are made with one. */
    private static final int MOST_PASSES = 16;

    /** Wallets are made with 262,144; this is some seconds. */
    private static final int MOST_ROUNDS = 10_000_000;

    /** Half of the key decrypts, half of it proves the password. */
    private static final int KEY_BYTES = 32;

    private static final int IV_BYTES = 16;

    private static final Pattern HEX = Pattern.compile("([0-9a-fA-F]{2})+");

    private WalletForm() {}

    static void require(Path file, @Nullable WalletFile wallet) {
        if (wallet == null || wallet.getCrypto() == null) {
            throw damaged(file, "it holds no encrypted key");
        }
        if (wallet.getVersion() != VERSION) {
            throw unsupported(file, "version " + wallet.getVersion());
        }
        WalletFile.Crypto crypto = wallet.getCrypto();
        if (!"aes-128-ctr".equals(crypto.getCipher())) {
            throw unsupported(file, "cipher " + crypto.getCipher());
        }
        requireHex(file, "mac", crypto.getMac());
        requireHex(file, "ciphertext", crypto.getCiphertext());
        requireHex(
                file,
                "iv",
                crypto.getCipherparams() == null
                        ? null
                        : crypto.getCipherparams().getIv());
        if (crypto.getCipherparams().getIv().length() != 2 * IV_BYTES) {
            throw damaged(file, "its iv is not " + IV_BYTES + " bytes long");
        }
        Object derivation = crypto.getKdfparams();
        if (derivation instanceof WalletFile.ScryptKdfParams scrypt) {
            require(file, scrypt);
            requireHex(file, "salt", scrypt.getSalt());
            requireKey(file, scrypt.getDklen());
        } else if (derivation instanceof WalletFile.Aes128CtrKdfParams pbkdf2) {
            requireHex(file, "salt", pbkdf2.getSalt());
            requireKey(file, pbkdf2.getDklen());
            if (!"hmac-sha256".equals(pbkdf2.getPrf())) {
                throw unsupported(file, "key derivation with " + pbkdf2.getPrf());
            }
            if (pbkdf2.getC() < 1 || pbkdf2.getC() > MOST_ROUNDS) {
                throw unsupported(file, "a key derivation of " + pbkdf2.getC() + " rounds");
            }
        } else {
            throw damaged(file, "it does not say how its key is derived");
        }
    }

    private static void require(Path file, WalletFile.ScryptKdfParams scrypt) {
        long n = scrypt.getN();
        if (n < 2 || Long.bitCount(n) != 1 || scrypt.getR() < 1 || scrypt.getP() < 1) {
            throw damaged(file, "invalid scrypt parameters n " + n + ", r " + scrypt.getR() + ", p " + scrypt.getP());
        }
        if (scrypt.getR() > MOST_SCRYPT_BYTES / (128 * n) || scrypt.getP() > MOST_PASSES) {
            throw unsupported(
                    file,
                    "an excessively costly key derivation (n " + n + ", r " + scrypt.getR() + ", p " + scrypt.getP()
                            + ")");
        }
    }

    private static void requireKey(Path file, int bytes) {
        if (bytes != KEY_BYTES) {
            throw damaged(file, "its key is derived with " + bytes + " bytes instead of " + KEY_BYTES);
        }
    }

    private static void requireHex(Path file, String field, @Nullable String value) {
        if (value == null || !HEX.matcher(value).matches()) {
            throw damaged(file, "its " + field + " is " + (value == null ? "missing" : "no hexadecimal number"));
        }
    }

    /** Whoever copied one file's address into another would pay from a key that is not the one that they see. */
    static void requireAddress(Path file, WalletFile wallet, Credentials key) {
        String named = wallet.getAddress();
        if (named == null || named.isEmpty()) {
            return;
        }
        String plain = named.toLowerCase(Locale.ROOT).replaceFirst("^0x", "");
        if (!key.getAddress().substring(2).equals(plain)) {
            throw damaged(file, "it names the address 0x" + plain + " and holds the key of " + key.getAddress());
        }
    }

    private static KeysException damaged(Path file, String what) {
        return new KeysException(
                Reason.FILE_DAMAGED,
                file + " is not a valid wallet file: " + what,
                "name a file of an Ethereum wallet, or restore this one from a backup",
                null);
    }

    private static KeysException unsupported(Path file, String what) {
        return new KeysException(
                Reason.KEY_UNSUPPORTED,
                file + " has " + what + ", which this program does not read",
                "let the wallet's program write the key as version 3 with scrypt",
                null);
    }
}
