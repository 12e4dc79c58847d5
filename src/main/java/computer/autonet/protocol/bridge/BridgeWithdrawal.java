package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.math.BigInteger;

/**
 * A payment to a chain address.
 *
 * @param payer the owner of the account that paid
 * @param claimed whether the signers have reported its payout
 */
public record BridgeWithdrawal(Hash payer, Bytes recipient, Amount amount, boolean claimed) {
    public Hash leaf(long index, BridgeContracts contracts) {
        return EvmWords.leaf(
                BigInteger.valueOf(index),
                BigInteger.valueOf(contracts.chainId()),
                EvmWords.number(contracts.anchor()),
                EvmWords.number(recipient),
                EvmWords.number(contracts.token()),
                amount.units());
    }
}
