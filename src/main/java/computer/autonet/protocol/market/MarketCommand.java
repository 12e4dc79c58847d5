package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Enclosed;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeRuling;
import computer.autonet.protocol.challenge.ChallengeVerdict;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A command to a market. */
public sealed interface MarketCommand extends Command {
    /** MARKET-01: creates the market. */
    record Found(Identity owner, MarketTerms terms, Optional<Backing> backing) implements MarketCommand, Founding {
        @Override
        public Kind kind() {
            return MarketRules.KIND;
        }

        @Override
        public Found with(Backing value) {
            return new Found(owner, terms, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return MarketRules.unfit(value, context)
                    .or(() -> terms.unlessEnacted(context.law()))
                    .or(terms::unfit);
        }
    }

    /** MARKET-02: a provider's stake, which only the market can release, and its first offer. */
    record Join(MarketOffer offer, Optional<Backing> backing) implements MarketCommand, Backed {
        public static AccountCommand.Lock lock(ProcessId market, Amount stake, MarketOffer offer) {
            return stakeLock(market, stake, new Join(offer, Optional.empty()));
        }

        @Override
        public Join with(Backing value) {
            return new Join(offer, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return MarketRules.unfit(value, context).or(offer::unfit).or(() -> unlessEndless(value));
        }
    }

    /** MARKET-38: adds a lock to a provider's stake. */
    record Raise(Optional<Backing> backing) implements MarketCommand, Backed {
        public static AccountCommand.Lock lock(ProcessId market, Amount amount) {
            return stakeLock(market, amount, new Raise(Optional.empty()));
        }

        @Override
        public Raise with(Backing value) {
            return new Raise(Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return RulesFeature.FAST_SALES
                    .unlessEnacted(context.law())
                    .or(() -> MarketRules.unfit(value, context))
                    .or(() -> unlessEndless(value));
        }
    }

    private static AccountCommand.Lock stakeLock(ProcessId market, Amount amount, Command act) {
        return new AccountCommand.Lock(market, "inference", Asset.ATN, amount, Long.MAX_VALUE, Optional.of(act));
    }

    private static Optional<Refusal> unlessEndless(Backing stake) {
        return stake.untilMillis() == Long.MAX_VALUE
                ? Optional.empty()
                : MarketRules.invalid(
                        "the stake could end before a trial",
                        "lock it until " + Long.MAX_VALUE + "; leaving releases it");
    }

    /** Replaces the signer's offer and makes it active. */
    record Offer(MarketOffer offer) implements MarketCommand, Act {}

    /** The signer takes no more requests. Its stake is released after its last window and trial. */
    record Leave() implements MarketCommand, Act {}

    /** MARKET-03: a buyer's budget. */
    record OpenTab(Hash agent, Optional<Backing> backing) implements MarketCommand, Backed {
        public static AccountCommand.Lock lock(ProcessId market, Amount budget, Hash agent, long nowMillis) {
            return new AccountCommand.Lock(
                    market,
                    "tab",
                    Asset.ATN,
                    budget,
                    nowMillis + Duration.ofDays(30).toMillis(),
                    Optional.of(new OpenTab(agent, Optional.empty())));
        }

        @Override
        public OpenTab with(Backing value) {
            return new OpenTab(agent, Optional.of(value));
        }

        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return MarketRules.unfit(value, context);
        }
    }

    /** Returns the unspent budget. Open requests are still paid. */
    record CloseTab(long tab) implements MarketCommand, Act {}

    /**
     * MARKET-04: an encrypted request.
     *
     * @param price the most that the buyer pays per unit
     * @param units the most that it pays for
     * @param envelope the X-Wing ciphertext for the provider
     * @param hint up to 32 bytes from which the buyer can derive the secret again
     * @param inputBlob the encrypted input, if {@code input} is empty (MARKET-19)
     * @param acceptsBlob whether the answer may be a blob
     */
    record Ask(
            long tab,
            Hash provider,
            int round,
            Amount price,
            int units,
            Bytes envelope,
            Bytes hint,
            Hash saltHash,
            Bytes input,
            Optional<BlobId> inputBlob,
            boolean acceptsBlob)
            implements MarketCommand, Act {}

    /**
     * MARKET-10: one unencrypted request of a program, paid by the enclosing transfer.
     *
     * @param provider an address in hexadecimal digits, or empty for the cheapest
     * @param round in decimal digits, or empty for any
     * @param reply a {@link PurchaseReply}
     */
    record Buy(ProcessId receiver, String provider, String round, Bytes input, Command reply, Optional<Backing> backing)
            implements MarketCommand, Enclosed {
        @Override
        public Buy by(Hash sender) {
            return this;
        }

        @Override
        public Buy with(Backing value) {
            return new Buy(receiver, provider, round, input, reply, Optional.of(value));
        }

        @Override
        public Optional<PurchaseReply> returned(Refusal refusal) {
            return reply instanceof PurchaseReply back ? Optional.of(back.refused(refusal)) : Optional.empty();
        }

        /** A signer must not write the reply, or it could forge messages from the market. */
        @Override
        public Optional<Refusal> unfit(Backing value, Context context) {
            return MarketRules.unfit(value, context)
                    .or(() -> MarketRules.oversized(input))
                    .or(() -> reply instanceof PurchaseReply back && context.sentBy(back.receiver())
                            ? Optional.empty()
                            : MarketRules.invalid("only a program buys with a transfer", "open a tab"));
        }
    }

    /** MARKET-06: the provider's output, the units that it used, and its commitment to each row (MARKET-33). */
    record Answer(long request, int units, Bytes output, Optional<BlobId> outputBlob, Optional<RowRoot> rows)
            implements MarketCommand, Act {}

    /**
     * MARKET-41: the signer has stored the answers to these requests. It changes no state; nodes read it from the log (RETAIN-14).
     *
     * @param tab any tab of the signer, so that strangers cannot fill the log
     */
    record Acknowledge(long tab, List<Long> requests) implements MarketCommand, Act {
        public Acknowledge {
            requests = List.copyOf(requests);
        }
    }

    /** The provider does not answer, which costs nobody anything. */
    record Decline(long request, Bytes reason) implements MarketCommand, Act {}

    /**
     * MARKET-08: contests an answer.
     *
     * @param salt publishes the request; if it is empty, an encrypted request is tried in private (MARKET-34)
     * @param row the contested row of a private challenge, counted from 1, or {@link #WHOLE}
     */
    record ChallengeAnswer(long request, long answerSlot, Bytes salt, int row, Optional<Backing> fees)
            implements MarketCommand, Challenge {
        public static final int WHOLE = 0;

        @Override
        public ChallengeAnswer with(Backing value) {
            return new ChallengeAnswer(request, answerSlot, salt, row, Optional.of(value));
        }
    }

    /** The court's verdict. */
    record Adjudge(long request, Optional<ChallengeVerdict> verdict) implements MarketCommand, ChallengeRuling {
        @Override
        public Adjudge with(ChallengeVerdict value) {
            return new Adjudge(request, Optional.of(value));
        }
    }

    /** MARKET-09: sends royalties from the market's account through the bridge. */
    record ForwardRoyalty(Amount amount) implements MarketCommand, Act {}
}
