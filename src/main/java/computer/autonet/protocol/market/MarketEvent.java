package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.challenge.ChallengeAdmitted;
import computer.autonet.protocol.challenge.ChallengeRuling;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.process.Event;
import java.util.List;
import java.util.Optional;

/** What has happened in a market. */
public sealed interface MarketEvent extends Event {
    record Founded(Identity founder, MarketTerms terms) implements MarketEvent {}

    /** A provider has joined, changed its offer or begun to leave. */
    record Offered(Hash provider, MarketProvider state) implements MarketEvent {}

    record Left(Hash provider) implements MarketEvent {}

    record TabOpened(long tab, MarketTab state) implements MarketEvent {}

    /** The tab takes no more requests, and what was available has returned to the buyer. */
    record TabRefunded(long tab, Amount amount) implements MarketEvent {}

    record TabEnded(long tab) implements MarketEvent {}

    record Asked(long request, MarketRequest state) implements MarketEvent {}

    record Answered(long request, int units, Bytes output, long slot, Optional<BlobId> outputBlob)
            implements MarketEvent {}

    record Declined(long request, Bytes reason) implements MarketEvent {}

    record Missed(long request, Hash provider, Amount charge) implements MarketEvent {}

    /** All answers up to this request are paid. */
    record Settled(long through) implements MarketEvent {}

    record Challenged(
            long request,
            MarketTrial trial,
            List<Hash> accused,
            long raisedMillis,
            List<Identity> jurors,
            boolean confidential)
            implements MarketEvent, ChallengeAdmitted {
        public Challenged {
            accused = List.copyOf(accused);
            jurors = List.copyOf(jurors);
        }

        @Override
        public String question() {
            return "Is the answer to request " + request + " correct?";
        }

        @Override
        public List<Hash> defendants() {
            return confidential ? List.of(trial.provider()) : List.of();
        }

        @Override
        public ChallengeRuling reply() {
            return new MarketCommand.Adjudge(request, Optional.empty());
        }
    }

    record Adjudged(long request, ChallengeVerdict verdict, Amount refund, Amount slash) implements MarketEvent {}

    /** The trial had no ruling, and the answer can be challenged again. */
    record Reopened(long request, MarketTrial trial) implements MarketEvent {}

    /** Nobody challenged a reopened answer in time. */
    record LiabilityEnded(long request) implements MarketEvent {}

    /** A buyer's account refused a payment. */
    record DebtRecorded(MarketDebt debt) implements MarketEvent {}

    /** A later tab of the buyer paid a debt. */
    record DebtCollected(long tab, MarketDebt debt) implements MarketEvent {}
}
