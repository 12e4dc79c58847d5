package computer.autonet.engine.work;

import computer.autonet.base.Amount;
import computer.autonet.client.NetworkInfo;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.law.Law;

/** Reports the renewal of a participant's stake as {@link WorkEvent}s. */
record RenewalEvents(ParticipantContext context, String purpose, StakeNotice notice) implements RenewalListener {
    static StakeRenewal renewal(ParticipantContext context, String purpose, Runnable wake) {
        var events = new RenewalEvents(context, purpose, new StakeNotice(context));
        return new StakeRenewal(context.network(), context.key(), events, wake);
    }

    @Override
    public void locking(AccountCommand.Lock stake, NetworkInfo network, Law law) {
        notice.announce(stake, network, law);
    }

    @Override
    public void renewed(Amount amount, long untilMillis) {
        context.tell(new WorkEvent.StakeRenewed(purpose, amount, untilMillis));
    }

    @Override
    public void failed(String cause) {
        context.tell(new WorkEvent.Troubled("renewing the " + purpose + " stake: " + cause));
    }
}
