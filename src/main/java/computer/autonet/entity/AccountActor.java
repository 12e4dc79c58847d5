package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.AccountState;

/**
 * Hosts an account, which holds balances and locks.
 *
 * <p>{@link AccountRules} decides each {@link AccountCommand} against the {@link AccountState}.
 * The specification is docs/spec/account.md.
 */
public final class AccountActor extends ProcessActor<AccountState, AccountCommand, AccountEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.ACCOUNT, AccountActor::new);

    private AccountActor(ProcessPlacement placement) {
        super(placement);
    }
}
