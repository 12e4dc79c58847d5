package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.math.BigInteger;

/**
 * A final training round, as {@code RoundRegistry} records it.
 *
 * @param slashed the stake that the project's members lost while the round ran
 */
public record FinalRound(Hash project, int round, BlobId base, BlobId model, Amount paid, Amount slashed) {
    public Hash leaf(long index) {
        return EvmWords.leaf(
                EvmWords.number(Hash.digest("autonet/round/1").bytes()),
                BigInteger.valueOf(index),
                EvmWords.number(project.bytes()),
                BigInteger.valueOf(round),
                EvmWords.number(base.hash().bytes()),
                EvmWords.number(model.hash().bytes()),
                paid.units(),
                slashed.units());
    }
}
