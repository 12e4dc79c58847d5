package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.util.List;
import org.web3j.utils.Numeric;

/** Checkpoints of a network as its committee certifies them, with every signature and proof made in Java. */
record Checkpoints(AnchorBridge bridge, Committee seated, List<Secp256k1Key> signers) {
    /** The next one, certified by all but the last signer; with one signature alone it is refused. */
    BigInteger certify(Hash withdrawalRoot) throws Exception {
        BigInteger epoch = bridge.lastEpoch().send().add(BigInteger.ONE);
        Hash parent =
                Hash.of(bridge.checkpointAt(epoch.subtract(BigInteger.ONE)).send());
        AnchorBridge.Checkpoint checkpoint = of(new Certificate(
                epoch.longValueExact(),
                parent,
                Hash.digest("log" + epoch),
                Hash.digest("state" + epoch),
                withdrawalRoot,
                7,
                new BlobId(Hash.digest("batch"))));
        // The id of a certificate is that for chain 0 and contract 0 (CERT-02), and this bridge is elsewhere.
        Hash id = Hash.of(bridge.checkpointId(checkpoint).send());
        assertThatThrownBy(() -> bridge.submit(checkpoint, certificate(1, id)).send())
                .as("one signature anchors nothing")
                .isInstanceOf(ChainException.class);
        bridge.submit(checkpoint, certificate(signers.size() - 1, id)).send();
        return epoch;
    }

    /** A certificate as the contract takes it. */
    static AnchorBridge.Checkpoint of(Certificate certificate) {
        return new AnchorBridge.Checkpoint(
                BigInteger.valueOf(certificate.number()),
                certificate.parent().toArray(),
                certificate.logRoot().toArray(),
                certificate.stateRoot().toArray(),
                certificate.withdrawalRoot().toArray(),
                certificate.extent().toArray());
    }

    private AnchorBridge.Certificate certificate(int signatures, Hash id) {
        return seated.anchorCertificate(LocalChain.signatures(signers.subList(0, signatures), id.toArray()));
    }

    AnchorBridge.Withdrawal withdrawal(long index, String recipient, String asset, BigInteger amount) {
        return new AnchorBridge.Withdrawal(
                BigInteger.valueOf(index),
                BigInteger.valueOf(AnvilSettings.LOCAL_CHAIN),
                bridge.getContractAddress(),
                recipient,
                asset,
                amount);
    }

    static MerkleTree tree(List<AnchorBridge.Withdrawal> withdrawals) {
        return MerkleTree.of(withdrawals.stream().map(Checkpoints::leaf).toList());
    }

    /** The siblings from a leaf to the root, as the bridge takes them. */
    static List<byte[]> path(MerkleTree tree, int leaf) {
        return tree.path(leaf).stream().map(Hash::toArray).toList();
    }

    private static Hash leaf(AnchorBridge.Withdrawal w) {
        var fields = new ByteArrayOutputStream();
        fields.writeBytes(word(w.index));
        fields.writeBytes(word(w.chainId));
        fields.writeBytes(word(Numeric.toBigInt(w.bridge)));
        fields.writeBytes(word(Numeric.toBigInt(w.recipient)));
        fields.writeBytes(word(Numeric.toBigInt(w.asset)));
        fields.writeBytes(word(w.amount));
        return MerkleTree.leaf(fields.toByteArray());
    }

    private static byte[] word(BigInteger value) {
        return Numeric.toBytesPadded(value, 32);
    }
}
