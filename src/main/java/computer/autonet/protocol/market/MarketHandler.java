package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Checks the commands to a market. */
record MarketHandler(MarketState state, Context context) {
    Decision<MarketEvent> decide(MarketCommand command) {
        if (command instanceof MarketCommand.Found found) {
            return found(found);
        } else if (state.terms().isEmpty()) {
            return Decision.refuse(Code.NO_SUCH_PROCESS, "the market does not exist", "create it first");
        } else if (command instanceof MarketCommand.Ask ask) {
            return ask(ask);
        } else if (command instanceof MarketCommand.Answer answer) {
            return ifAsked(answer.request(), answer.output(), request -> answer(answer, request));
        } else if (command instanceof MarketCommand.Decline decline) {
            return ifAsked(decline.request(), decline.reason(), request -> decline(decline, request));
        } else if (command instanceof MarketCommand.Join join) {
            return ifLocked(join, stake -> join(join.offer(), stake));
        } else if (command instanceof MarketCommand.Raise raise) {
            return ifLocked(raise, this::raise);
        } else if (command instanceof MarketCommand.Acknowledge stored) {
            return unless(RulesFeature.FAST_SALES.unlessEnacted(context.law()), () -> acknowledge(stored));
        } else if (command instanceof MarketCommand.Offer offer) {
            return unless(offer.offer().unfit(), () -> ifProvider(provider -> offer(offer.offer(), provider)));
        } else if (command instanceof MarketCommand.Leave) {
            return ifProvider(provider -> next().leave(signer()).accepted());
        } else if (command instanceof MarketCommand.OpenTab open) {
            return ifLocked(open, budget -> openTab(open.agent(), budget));
        } else if (command instanceof MarketCommand.CloseTab close) {
            return ifOwnTab(close.tab(), tab -> next().close(close.tab()).accepted());
        } else if (command instanceof MarketCommand.Buy buy) {
            return buy(buy);
        } else if (command instanceof MarketCommand.ChallengeAnswer challenge) {
            return challenge(challenge);
        } else if (command instanceof MarketCommand.Adjudge ruling) {
            return adjudge(ruling);
        }
        return forward(((MarketCommand.ForwardRoyalty) command).amount());
    }

    private MarketTransition next() {
        return new MarketTransition(state, context);
    }

    private MarketTerms terms() {
        return state.terms().orElseThrow();
    }

    private Hash signer() {
        return context.signer().address();
    }

    private static Decision<MarketEvent> unless(Optional<Refusal> refusal, Supplier<Decision<MarketEvent>> then) {
        return refusal.isPresent() ? new Decision.Refused<>(refusal.get()) : then.get();
    }

    private static Decision<MarketEvent> onlyThrough(String sender) {
        return Decision.refuse(Code.NOT_AUTHORISED, "the command has the wrong sender", "send it through " + sender);
    }

    private Decision<MarketEvent> ifLocked(Backed command, Function<Backing, Decision<MarketEvent>> then) {
        return command.backing()
                .filter(lock -> context.sentBy(context.accountOf(lock.owner())))
                .map(lock -> unless(command.unfit(lock, context), () -> then.apply(lock)))
                .orElseGet(() -> onlyThrough("your account, with a lock"));
    }

    private Decision<MarketEvent> ifProvider(Function<MarketProvider, Decision<MarketEvent>> then) {
        MarketProvider provider = state.providers().get(signer());
        return provider == null ? noStake() : then.apply(provider);
    }

    private static Decision<MarketEvent> noStake() {
        return Decision.refuse(Code.NOT_A_MEMBER, "you have no stake in this market", "join with market serve");
    }

    private Decision<MarketEvent> ifOwnTab(long number, Function<MarketTab, Decision<MarketEvent>> then) {
        MarketTab tab = state.tabs().get(number);
        if (tab == null || tab.closing()) {
            return Decision.refuse(Code.NO_SUCH_LOCK, "tab " + number + " is not open", "lock a new budget");
        }
        return tab.belongsTo(signer())
                ? then.apply(tab)
                : Decision.refuse(
                        Code.NOT_YOURS,
                        "tab " + number + " belongs to " + tab.buyer().brief(),
                        "lock your own budget");
    }

    private Decision<MarketEvent> ifAsked(
            long number, Bytes payload, Function<MarketRequest, Decision<MarketEvent>> then) {
        MarketRequest request = state.pending().get(number);
        if (request == null) {
            return Decision.refuse(
                    Code.ALREADY_DONE, "request " + number + " awaits no answer", "nothing is left to do");
        }
        return request.provider().equals(signer())
                ? unless(MarketRules.oversized(payload), () -> then.apply(request))
                : Decision.refuse(
                        Code.NOT_YOURS, "request " + number + " is for another provider", "answer your own requests");
    }

    private Decision<MarketEvent> found(MarketCommand.Found command) {
        if (state.terms().isPresent()) {
            return Decision.refuse(Code.ALREADY_DONE, "the market exists", "create another one");
        }
        if (!context.sentBy(context.accountOf(command.owner().address()))) {
            return onlyThrough("the founder's account");
        }
        // MARKET-28: a founder that could leave the economy out would avoid the validators' fee.
        MarketTerms terms = command.terms().withEconomyIfEnacted(context.law());
        MarketTransition next = next().record(new MarketEvent.Founded(command.owner(), terms));
        command.backing().ifPresent(unneeded -> next.release(unneeded.owner(), unneeded.lock()));
        return unless(command.terms().unfit(), next::accepted);
    }

    private Decision<MarketEvent> join(MarketOffer offer, Backing stake) {
        if (!terms().admits(new Identity(stake.owner()))) {
            return Decision.refuse(
                    Code.NOT_A_MEMBER,
                    "only the members that the terms name can serve this market",
                    "serve another market");
        }
        if (state.providers().containsKey(stake.owner())) {
            return Decision.refuse(
                    Code.ALREADY_JOINED, "you have a stake in this market", "change your offer, or leave first");
        }
        Amount required = terms().requiredStake(context.law());
        if (!stake.amount().covers(required)) {
            return Decision.refuse(
                    Code.STAKE_TOO_LOW, "stake " + stake.amount() + " ATN, minimum " + required, "stake the minimum");
        }
        MarketTransition next = next();
        if (state.providers().size() >= MarketRules.MAX_PROVIDERS) {
            Optional<Hash> displaced = smallest(
                    state.providers(),
                    other -> other.open() == 0,
                    other -> other.status() == ProviderStatus.ACTIVE ? other.stake() : Amount.ZERO,
                    stake.amount());
            if (displaced.isEmpty()) {
                return Decision.refuse(
                        Code.FULL,
                        "the market has " + MarketRules.MAX_PROVIDERS + " providers",
                        "stake more than an idle one");
            }
            next.leave(displaced.get());
        }
        return next.record(new MarketEvent.Offered(
                        stake.owner(),
                        new MarketProvider(
                                offer,
                                ProviderStatus.ACTIVE,
                                stake.root(),
                                stake.lock(),
                                stake.amount(),
                                0,
                                0,
                                Amount.ZERO,
                                ProviderHistory.NONE,
                                terms().economy().map(economy -> FineLimit.NONE),
                                Optional.of(StakeRaises.NONE)
                                        .filter(none -> RulesFeature.FAST_SALES.isEnacted(context.law())))))
                .accepted();
    }

    private Decision<MarketEvent> raise(Backing more) {
        MarketProvider provider = state.providers().get(more.owner());
        if (provider == null) {
            return noStake();
        }
        return provider.mayRaise()
                ? next().record(new MarketEvent.Offered(
                                more.owner(), provider.raising(new RaisedLock(more.lock(), more.amount()))))
                        .accepted()
                : Decision.refuse(
                        Code.WRONG_PHASE,
                        "the provider is away or leaving, or has raised its stake too often",
                        "make an offer first, or leave and join with the larger stake");
    }

    private Decision<MarketEvent> acknowledge(MarketCommand.Acknowledge stored) {
        if (stored.requests().isEmpty() || stored.requests().size() > MarketRules.MAX_ACKNOWLEDGED) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the command names " + stored.requests().size() + " requests",
                    "name 1 to " + MarketRules.MAX_ACKNOWLEDGED);
        }
        return ifOwnTab(stored.tab(), tab -> next().accepted());
    }

    /** The idle row that makes room in a full table for a larger amount. */
    private static <K, V> Optional<K> smallest(
            Map<K, V> table, Predicate<V> idle, Function<V, Amount> amount, Amount below) {
        return table.entrySet().stream()
                .filter(row -> idle.test(row.getValue())
                        && !amount.apply(row.getValue()).covers(below))
                .min(Map.Entry.comparingByValue(Comparator.comparing(amount)))
                .map(Map.Entry::getKey);
    }

    private Decision<MarketEvent> offer(MarketOffer offer, MarketProvider provider) {
        Amount required = context.law().share(Parameter.STAKE_LEFT, terms().requiredStake(context.law()));
        return provider.stake().covers(required)
                ? next().record(new MarketEvent.Offered(signer(), provider.with(offer, ProviderStatus.ACTIVE)))
                        .accepted()
                : Decision.refuse(
                        Code.STAKE_TOO_LOW,
                        provider.stake() + " ATN of the stake are left, minimum " + required,
                        "leave with market close, and join again");
    }

    private boolean endsTooSoon(long untilMillis) {
        return untilMillis < context.timestampMillis() + terms().lockMillis();
    }

    private Decision<MarketEvent> lockTooShort() {
        return Decision.refuse(
                Code.WRONG_PHASE,
                "the budget's lock ends before an answer would be paid",
                "lock a budget, or get a mandate, for more than " + Unit.TIME.write(terms().lockMillis()));
    }

    private Decision<MarketEvent> openTab(Hash agent, Backing budget) {
        return endsTooSoon(budget.untilMillis())
                ? lockTooShort()
                : withTab(budget, agent, Optional.empty(), next -> next.collectDebts(context.slot()));
    }

    private Decision<MarketEvent> withTab(
            Backing budget, Hash agent, Optional<Command> reply, UnaryOperator<MarketTransition> then) {
        MarketTransition next = next();
        if (state.tabs().size() >= MarketRules.MAX_TABS) {
            Optional<Long> displaced = smallest(
                    state.tabs(),
                    other -> other.open() == 0,
                    other -> endsTooSoon(other.untilMillis()) ? Amount.ZERO : other.available(),
                    budget.amount());
            if (displaced.isEmpty()) {
                return Decision.refuse(
                        Code.FULL,
                        "the market has " + MarketRules.MAX_TABS + " tabs",
                        "retry later, or with a larger budget");
            }
            next.close(displaced.get());
        }
        var tab = new MarketTab(
                budget.owner(),
                agent,
                budget.lock(),
                budget.untilMillis(),
                budget.amount(),
                0,
                reply.isPresent(),
                reply);
        return then.apply(next.record(new MarketEvent.TabOpened(context.slot(), tab)))
                .accepted();
    }

    private Decision<MarketEvent> ask(MarketCommand.Ask ask) {
        if (ask.units() < 1
                || ask.envelope().size() != RequestSecret.ENVELOPE_BYTES
                || ask.hint().size() > Hash.SIZE) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the request is malformed",
                    "give at least 1 unit, an X-Wing ciphertext, and a hint of at most 32 bytes");
        }
        if ((ask.acceptsBlob() || ask.inputBlob().isPresent()) && !terms().blobPayloads()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "this market takes no blobs",
                    "put the input in the request, or create a market under rules version 5");
        }
        if (ask.inputBlob().isPresent() && !ask.input().isEmpty()) {
            return Decision.refuse(Code.INVALID_ARGUMENT, "the request has an input and a blob", "give one of them");
        }
        return unless(
                MarketRules.oversized(ask.input()),
                () -> ifOwnTab(ask.tab(), tab -> endsTooSoon(tab.untilMillis()) ? lockTooShort() : reserve(ask, tab)));
    }

    private Decision<MarketEvent> reserve(MarketCommand.Ask ask, MarketTab tab) {
        MarketProvider provider = state.providers().get(ask.provider());
        if (provider == null
                || provider.offer().round() != ask.round()
                || !ask.price().covers(provider.offer().price())) {
            return Decision.refuse(
                    Code.NO_CAPACITY,
                    ask.provider().brief() + " does not offer this round at this price",
                    "read the offers again");
        }
        Amount cost = provider.offer().price().share(ask.units(), 1);
        if (!tab.available().covers(cost)) {
            return Decision.refuse(
                    Code.INSUFFICIENT_FUNDS,
                    "the request can cost " + cost + " ATN, and " + tab.available() + " of the budget are left",
                    "lock a larger budget, or ask for less");
        }
        return provider.room().covers(cost)
                ? next().ask(ask.tab(), ask.provider(), ask.units(), Optional.of(ask.saltHash()), ask.acceptsBlob())
                        .accepted()
                : Decision.refuse(
                        Code.NO_CAPACITY,
                        ask.provider().brief() + " is away or busy, or its stake does not cover the request",
                        "retry later, or ask for less");
    }

    private Decision<MarketEvent> buy(MarketCommand.Buy buy) {
        if (!context.sentBy(context.accountOf(context.self().hash()))
                || buy.backing().isEmpty()
                || !(buy.reply() instanceof PurchaseReply reply)) {
            return onlyThrough("a program's transfer");
        }
        Backing payment = buy.backing().get();
        for (Map.Entry<Hash, MarketProvider> row : state.ranking()) {
            MarketOffer offer = row.getValue().offer();
            int units = MarketOffer.unitsFor(payment.amount().min(row.getValue().room()), offer.price());
            if (units > 0
                    && (buy.provider().isEmpty()
                            || buy.provider().equals(row.getKey().toHex()))
                    && (buy.round().isEmpty() || buy.round().equals(Integer.toString(offer.round())))) {
                return withTab(
                        payment,
                        reply.receiver().hash(),
                        Optional.of(reply),
                        next -> next.ask(context.slot(), row.getKey(), units, Optional.empty(), false));
            }
        }
        return Decision.refuse(
                Code.NO_CAPACITY, "no matching provider has room at this price", "pay more, or retry later");
    }

    private Decision<MarketEvent> answer(MarketCommand.Answer answer, MarketRequest request) {
        if (answer.units() < 1 || answer.units() > request.units()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the answer charges " + answer.units() + " units",
                    "charge 1 to " + request.units() + ", or decline");
        }
        if (answer.outputBlob().isPresent()
                && !(request.acceptsBlob() && answer.output().isEmpty())) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the request accepts no blob, or the answer also has an output",
                    "give only the output");
        }
        if (answer.rows().isPresent() != request.commitsRows()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    request.commitsRows() ? "the answer lacks the root of its rows" : "the request takes no root",
                    "give a root exactly if the request has commits_rows");
        }
        return next().conclude(
                        request,
                        new MarketEvent.Answered(
                                answer.request(), answer.units(), answer.output(), context.slot(), answer.outputBlob()),
                        reply -> reply.answered(
                                answer.request(), request.answered(answer.units(), context.slot()), answer.output()))
                .accepted();
    }

    private Decision<MarketEvent> decline(MarketCommand.Decline decline, MarketRequest request) {
        if (decline.reason().size() > MarketRules.MAX_REASON_BYTES) {
            return Decision.refuse(
                    Code.TOO_LARGE, "the reason is too long", "use at most " + MarketRules.MAX_REASON_BYTES + " bytes");
        }
        return next().conclude(
                        request,
                        new MarketEvent.Declined(decline.request(), decline.reason()),
                        reply -> reply.refused(new Refusal(
                                Code.INVALID_ARGUMENT,
                                "the provider declined: "
                                        + new String(decline.reason().toArray(), StandardCharsets.US_ASCII),
                                "correct the request, or name another provider")))
                .accepted();
    }

    private Decision<MarketEvent> challenge(MarketCommand.ChallengeAnswer challenge) {
        if (!context.sentBy(terms().court()) || challenge.fees().isEmpty()) {
            return onlyThrough(terms().court().toString());
        }
        Hash challenger = challenge.fees().get().owner();
        MarketTrial earlier = state.trials().get(challenge.request());
        if (earlier != null
                && earlier.isReopened()
                && earlier.answer().orElseThrow().liableMillis() + state.outageMillis() > context.timestampMillis()) {
            return admit(
                    challenge,
                    new MarketTrial(
                            earlier.provider(),
                            earlier.buyer(),
                            challenger,
                            earlier.cost(),
                            Optional.empty(),
                            repayableFees(challenge)),
                    earlier.answer().orElseThrow().onTrial());
        }
        MarketRequest request = state.answered().get(challenge.request());
        if (request == null) {
            return Decision.refuse(
                    Code.WRONG_PHASE,
                    "request " + challenge.request() + " has no answer within its challenge window",
                    "challenge within " + Unit.TIME.write(terms().windowMillis()) + " of an answer");
        }
        if (request.challenged()) {
            return Decision.refuse(Code.ALREADY_DONE, "the answer was challenged before", "appeal at the court");
        }
        MarketTab tab = Tables.at(state.tabs(), request.tab());
        long raised = request.dueMillis() + state.outageMillis() - terms().answerMillis();
        return admit(
                challenge,
                new MarketTrial(
                        request.provider(),
                        tab.buyer(),
                        challenger,
                        request.cost(),
                        Optional.empty(),
                        repayableFees(challenge)),
                new ContestedAnswer(tab.agent(), request.saltHash(), request.answerSlot(), raised, 0, false));
    }

    /** MARKET-20: a challenger can lock more than the court charges, so the minimum stake sets a limit. */
    private Optional<Amount> repayableFees(MarketCommand.ChallengeAnswer challenge) {
        Amount limit =
                context.law().share(Parameter.FORGERY_SLASH, terms().minStake()).share(1, 2);
        return challenge
                .fees()
                .filter(lock -> terms().blobPayloads())
                .map(lock -> lock.amount().min(limit));
    }

    private Decision<MarketEvent> admit(
            MarketCommand.ChallengeAnswer challenge, MarketTrial trial, ContestedAnswer answer) {
        if (answer.saltHash().isPresent()
                && !List.of(trial.buyer(), answer.agent()).contains(trial.challenger())) {
            return Decision.refuse(
                    Code.NOT_YOURS, "only its buyer can challenge an encrypted request", "use the key that asked");
        }
        // MARKET-34: jurors check the evidence against the log, so the rules need neither the salt nor the row's path.
        boolean confidential = answer.saltHash().isPresent()
                && challenge.salt().isEmpty()
                && RulesFeature.ROW_COMMITMENTS.isEnacted(context.law());
        if (challenge.row() < 0 || (challenge.row() != MarketCommand.ChallengeAnswer.WHOLE && !confidential)) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "this challenge cannot name row " + challenge.row(),
                    "name a row from 1, without the salt, under rules version 7");
        }
        boolean opens = answer.saltHash()
                .map(hash -> challenge.salt().size() == Salt.SIZE
                        && hash.equals(Hash.digest(challenge.salt().toArray())))
                .orElse(challenge.salt().isEmpty());
        if (!(opens || confidential) || challenge.answerSlot() != answer.answerSlot()) {
            return Decision.refuse(
                    Code.COMMITMENT_MISMATCH,
                    "the salt or the answer is not that of the request",
                    "take both from the request");
        }
        List<Hash> interested = List.of(
                trial.provider(), Tables.at(state.providers(), trial.provider()).root(), trial.buyer(), answer.agent());
        return next().record(new MarketEvent.Challenged(
                        challenge.request(),
                        RulesFeature.MARKET_REMEDIES.isEnacted(context.law()) ? trial.with(answer) : trial,
                        interested,
                        answer.raisedMillis(),
                        terms().members(),
                        confidential))
                .accepted();
    }

    private Decision<MarketEvent> adjudge(MarketCommand.Adjudge ruling) {
        return context.sentBy(terms().court())
                        && ruling.verdict().isPresent()
                        && state.trials().containsKey(ruling.request())
                ? next().adjudge(ruling.request(), ruling.verdict().get()).accepted()
                : onlyThrough("a trial at the market's court");
    }

    private Decision<MarketEvent> forward(Amount amount) {
        return terms().chain()
                .<Decision<MarketEvent>>map(
                        to -> next().forwardRoyalty(to, amount).accepted())
                .orElseGet(() -> Decision.refuse(
                        Code.WRONG_PHASE,
                        "this market pays its royalty directly to an account",
                        "nothing is left to do"));
    }
}
