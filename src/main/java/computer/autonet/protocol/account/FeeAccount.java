package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import java.util.ArrayList;
import java.util.List;

/** The extra rules of the account that collects the validators' fees. */
final class FeeAccount {
    private FeeAccount() {}

    /**
     * FEE-03: tells the committee about the first credit after a payout, so that an idle network orders no payouts. The account's very
     * first notice also covers money that it received under earlier rules.
     */
    static void announce(Acts<AccountEvent> acts, AccountState before, AccountCommand.Credit credit, Context context) {
        if (!RulesFeature.NETWORK_FEE.isEnacted(context.law())
                || !credit.asset().isAtn()) {
            return;
        }
        ProcessId committee = ProcessId.committee(context.genesis().networkId());
        if (credit.owner().equals(committee.hash())
                && (before.balance().isZero() || !context.told().contains(committee))) {
            acts.send(committee, new CommitteeCommand.AnnounceFees());
        }
    }

    /** FEE-05: the parts add up to the whole balance, because the last takes the rounding. Parts of zero are left out. */
    static List<Payment> divide(Amount balance, List<Share> shares) {
        List<Payment> parts = new ArrayList<>();
        long weights = shares.stream().mapToLong(Share::weight).sum();
        Amount rest = balance;
        for (Share share : shares) {
            Amount part = rest.share(share.weight(), weights);
            rest = rest.minus(part);
            weights -= share.weight();
            if (!part.isZero()) {
                parts.add(new Payment(share.owner(), part));
            }
        }
        return parts;
    }
}
