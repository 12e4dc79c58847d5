package computer.autonet.protocol.bridge;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import java.math.BigInteger;

/** Addresses and 32-byte words, as the contracts encode them. */
public final class EvmWords {
    private EvmWords() {}

    /** Whether these are 20 bytes other than the zero address, to which tokens cannot be sent. */
    public static boolean isAddress(Bytes address) {
        return address.size() == 20 && number(address).signum() != 0;
    }

    public static String hex(Bytes address) {
        return "0x" + address.toHex();
    }

    static BigInteger number(Bytes bytes) {
        return new BigInteger(1, bytes.toArray());
    }

    /** The RFC 6962 leaf hash of {@code abi.encode(words)}. */
    static Hash leaf(BigInteger... words) {
        var encoded = new byte[words.length * Hash.SIZE];
        for (int i = 0; i < words.length; i++) {
            byte[] signed = words[i].toByteArray();
            int length = Math.min(signed.length, Hash.SIZE);
            System.arraycopy(signed, signed.length - length, encoded, (i + 1) * Hash.SIZE - length, length);
        }
        return MerkleTree.leaf(encoded);
    }
}
