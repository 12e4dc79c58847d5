package computer.autonet.protocol.autoid;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.AccountCommand;
import java.util.Optional;

/**
 * A payment that awaits an answer.
 *
 * @param to absent until the peer's tree has confirmed
 */
public record IdPayment(String path, Identity signer, IdAllowance allowance, Amount amount, Optional<Hash> to) {
    Optional<AccountCommand.TransferUnder> transfer() {
        return to.map(receiver -> new AccountCommand.TransferUnder(allowance.mandate(), receiver, amount));
    }
}
