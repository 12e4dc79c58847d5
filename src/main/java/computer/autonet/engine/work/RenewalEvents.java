package computer.autonet.engine.work;

import computer.autonet.base.Amount;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;

/** Reports the renewal of a participant's stake as {@link WorkEvent}s. */
record RenewalEvents(ParticipantContext context, String purpose) implements RenewalListener {
    static StakeRenewal renewal(ParticipantContext context, String purpose, Runnable wake) {
        return new StakeRenewal(context.network(), context.key(), new RenewalEvents(context, purpose), wake);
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
