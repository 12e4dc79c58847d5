package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.math.BigInteger;

/** The ATN that an account's chain key receives if the bridge is closed. */
public record ExitBalance(Hash owner, Bytes recipient, Amount amount) {
    public Hash leaf(long index, BridgeContracts contracts) {
        return EvmWords.leaf(
                BigInteger.valueOf(index),
                BigInteger.valueOf(contracts.chainId()),
                EvmWords.number(contracts.anchor()),
                EvmWords.number(recipient),
                amount.units());
    }
}
