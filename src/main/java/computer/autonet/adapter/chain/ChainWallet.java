package computer.autonet.adapter.chain;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Optional;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Keys;
import org.web3j.utils.Numeric;

/**
 * A chain key that sends transactions.
 *
 * @param folder keeps its pending transactions
 */
public record ChainWallet(Secp256k1Key key, Path folder) {
    public static ChainWallet open(Path file, String password, Path folder) {
        BigInteger secret = WalletFile.open(file, password).getEcKeyPair().getPrivateKey();
        return new ChainWallet(Secp256k1Key.ofSecret(Numeric.toBytesPadded(secret, Hash.SIZE)), folder);
    }

    /** Writes a key to a new wallet file. */
    public static void save(Secp256k1Key key, Path file, String password) {
        var unused = WalletFile.create(file, password, key.secret());
    }

    /** Empty unless the text is a nonzero address whose EIP-55 checksum, if it has mixed case, is right. */
    public static Optional<Bytes> parseAddress(String text) {
        boolean valid = text.matches("0x([0-9a-f]{40}|[0-9A-F]{40})")
                || (text.matches("0x\\p{XDigit}{40}")
                        && Keys.toChecksumAddress(text).equals(text));
        return valid ? Optional.of(BridgeAbi.address(text)).filter(EvmWords::isAddress) : Optional.empty();
    }

    public Bytes address() {
        return key.ethereumAddress();
    }

    Credentials credentials() {
        return Credentials.create(Bytes.of(key.secret()).toHex());
    }
}
