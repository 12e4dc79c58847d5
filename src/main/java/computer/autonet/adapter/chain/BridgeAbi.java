package computer.autonet.adapter.chain;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.protocol.bridge.SignerSet;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.web3j.tx.gas.StaticGasProvider;

/** Converts between the bridge's values and those of web3j's contract classes. */
final class BridgeAbi {
    /** web3j requires one, but the pipeline's gas policy decides. */
    static final StaticGasProvider GAS = new StaticGasProvider(BigInteger.ZERO, BigInteger.ZERO);

    private BridgeAbi() {}

    static Bytes address(String hex) {
        return Bytes.ofHex(hex.substring(2).toLowerCase(Locale.ROOT));
    }

    static List<byte[]> path(MerkleTree tree, long index) {
        return tree.path(Math.toIntExact(index)).stream().map(Hash::toArray).toList();
    }

    static Committee committee(SignerSet signers) {
        return Committee.of(signers.seats().stream()
                .map(seat -> new Committee.Seat(seat.address(), seat.weight().units()))
                .toList());
    }

    static SignerSet.Signer signer(String address, BigInteger weight) {
        return new SignerSet.Signer(address(address), new Amount(weight));
    }

    static Map<Bytes, byte[]> raw(Map<Bytes, Bytes> signatures) {
        return signatures.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().toArray()));
    }
}
