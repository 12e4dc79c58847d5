package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.time.Duration;
import java.util.Optional;

/** Decides for accounts. Money leaves an account only together with the message that carries it. */
public final class AccountRules implements Rules<AccountState, AccountCommand, AccountEvent> {
    /** ACC-09: locks that one account may have at a time, so that its state stays small. */
    public static final int MAX_LOCKS = 1024;

    /** ACC-03: how long a new process can take what was locked for it; longer than any outage. */
    static final long FOUNDING_MILLIS = Duration.ofDays(30).toMillis();

    /**
     * ACC-16: assets other than ATN of which one account may hold some, so that its state stays small and all of them leave
     * in one entry. As many as a genesis may issue (GEN-04), so that nobody can fill the account of another.
     */
    public static final int MAX_ASSETS = Genesis.MAX_ASSETS;

    @Override
    public Kind kind() {
        return Kind.ACCOUNT;
    }

    @Override
    public AccountState initial(ProcessId id, Genesis genesis) {
        return genesis.holderOf(id)
                .map(holder -> AccountState.opened(
                        Optional.of(holder.address()),
                        genesis.allocations().getOrDefault(holder, Amount.ZERO),
                        genesis.assetsOf(holder)))
                .orElseGet(() -> AccountState.opened(Optional.empty(), Amount.ZERO, Tables.empty()));
    }

    @Override
    public Decision<AccountEvent> decide(AccountState state, AccountCommand command, Context context) {
        return command.accept(new AccountHandler(state, context));
    }

    /** ACC-08: what did not arrive returns, whatever the account holds by then. */
    @Override
    public Decision.Accepted<AccountEvent> onBounce(
            AccountState state, Command ours, Refusal refusal, Context context) {
        Acts<AccountEvent> acts = Acts.in(context);
        if (ours instanceof AccountCommand.Credit credit) {
            acts.event(new AccountEvent.Credited(credit.amount(), credit.asset()));
            news(credit.act(), refusal).ifPresent(news -> acts.send(news.receiver(), news));
        } else if (ours instanceof Backed backed && backed.backing().isPresent()) {
            Backing backing = backed.backing().get();
            Lock lock = state.locks().get(backing.lock());
            if (lock != null && context.sentBy(lock.holder())) {
                if (ours instanceof Enclosed) {
                    new AccountHandler(state, context)
                            .giveBack(acts, backing.lock(), backing.owner(), news(Optional.of(ours), refusal));
                } else {
                    new AccountHandler(state, context).returnRefused(acts, backing.lock(), refusal);
                }
            }
        }
        return (Decision.Accepted<AccountEvent>) acts.accept();
    }

    /** ACC-20: what the sender of an enclosed command hears of its refusal. */
    private static Optional<Addressed> news(Optional<Command> ours, Refusal refusal) {
        return ours.filter(Enclosed.class::isInstance)
                .flatMap(enclosed -> ((Enclosed) enclosed).returned(refusal).map(Addressed.class::cast));
    }

    @Override
    public AccountState evolve(AccountState state, AccountEvent event) {
        return event.evolve(state);
    }
}
