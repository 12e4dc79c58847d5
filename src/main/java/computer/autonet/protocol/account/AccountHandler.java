package computer.autonet.protocol.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Handles commands for an account in a given state. */
record AccountHandler(AccountState state, Context context) implements AccountCommand.Visitor<Decision<AccountEvent>> {
    /** What a lock is for whose money came with a command. */
    private static final String PAYMENT = "payment";

    private static final Pattern PURPOSE = Pattern.compile("[a-z0-9-]{1,32}");

    /** ACC-01: only the owner spends; the account's id proves who that is. */
    private Optional<Decision<AccountEvent>> unlessOwner() {
        if (context.origin() instanceof Origin.Signer) {
            return context.unlessOwner().map(Decision.Refused::new);
        }
        return fromOwningProcess() ? Optional.empty() : Optional.of(notAuthorised("the process that owns it"));
    }

    private Hash asker() {
        return context.origin() instanceof Origin.Signer signer
                ? signer.identity().address()
                : context.sender().hash();
    }

    private Acts<AccountEvent> actsOf(Hash owner) {
        Acts<AccountEvent> acts = Acts.in(context);
        return state.owner().isPresent() ? acts : acts.event(new AccountEvent.Named(owner));
    }

    private Decision<AccountEvent> tooPoor(Amount wanted, Asset asset) {
        Amount balance = state.balance(asset);
        return Decision.refuse(
                Code.INSUFFICIENT_FUNDS,
                "balance " + asset.describe(balance) + ", needed " + asset.describe(wanted),
                "add " + asset.describe(wanted.minus(balance)) + " and retry");
    }

    private Decision<AccountEvent> notAuthorised(String who) {
        return Decision.refuse(
                Code.NOT_AUTHORISED,
                context.origin() + " may not ask this of account "
                        + context.self().brief(),
                "only " + who + " may");
    }

    /** ACC-02, ACC-17. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Transfer command) {
        Optional<Decision<AccountEvent>> foreign = unlessOwner();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        return transfer(actsOf(asker()), asker(), command);
    }

    private Decision<AccountEvent> transfer(Acts<AccountEvent> acts, Hash owner, AccountCommand.Transfer command) {
        if (command.amount().isZero()) {
            return Decision.refuse(Code.INVALID_ARGUMENT, "the amount is zero", "transfer more than zero");
        }
        var backing =
                new Backing(owner, 0, PAYMENT, command.asset(), command.amount(), Long.MAX_VALUE, state.currentKeys());
        Optional<Refusal> unfit = command.act().flatMap(act -> unfit(act, command.to(), backing));
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        if (!state.balance(command.asset()).covers(command.amount())) {
            return tooPoor(command.amount(), command.asset());
        }
        Optional<Refusal> dust = dust(command);
        if (dust.isPresent()) {
            return new Decision.Refused<>(dust.get());
        }
        Optional<Command> enclosed =
                command.act().map(act -> ((Enclosed) act).by(asker()).with(backing));
        return send(acts, command.to(), command.amount(), command.asset(), enclosed)
                .accept();
    }

    /** ACC-22: an account keeps a row about each that has sent to it, for good. Whoever adds the row pays for it. */
    private Optional<Refusal> dust(AccountCommand.Transfer command) {
        Amount least = context.law().amount(Parameter.FIRST_PAYMENT);
        boolean pays = command.asset().isAtn() && command.amount().covers(least);
        return pays
                        || !(context.origin() instanceof Origin.Signer)
                        || context.told().contains(context.accountOf(command.to()))
                ? Optional.empty()
                : Optional.of(new Refusal(
                        Code.INVALID_ARGUMENT,
                        "this account has sent nothing to " + command.to().brief() + " yet",
                        "send it " + least + " ATN or more first: it keeps a row about that for good"));
    }

    /** ACC-20: why a command cannot go with money to an owner. */
    private Optional<Refusal> unfit(Command act, Hash to, Backing backing) {
        if (!(act instanceof Enclosed enclosed)
                || !enclosed.receiver().hash().equals(to)
                || enclosed.backing().isPresent()) {
            return Optional.of(new Refusal(
                    Code.INVALID_ARGUMENT,
                    "the command cannot go with a transfer to " + to.brief(),
                    "enclose a command that docs/spec lists as enclosed, for the process that gets the money, and leave"
                            + " out its backing"));
        }
        return enclosed.unfit(backing, context);
    }

    private Acts<AccountEvent> send(
            Acts<AccountEvent> acts, Hash to, Amount amount, Asset asset, Optional<Command> enclosed) {
        return acts.event(new AccountEvent.Sent(to, amount, asset))
                .send(context.accountOf(to), new AccountCommand.Credit(to, amount, asset, enclosed));
    }

    /** ACC-03. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Create command) {
        Optional<Decision<AccountEvent>> foreign = unlessOwner();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        return create(actsOf(asker()), asker(), command);
    }

    /** ACC-03: the money for the new process is locked before that is founded, and returns if it is not. */
    private Decision<AccountEvent> create(Acts<AccountEvent> acts, Hash owner, Creation act) {
        if (!(act.founding() instanceof Founding founding)) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the command founds no process",
                    "send a command that docs/spec lists as founding a process");
        }
        if (!founding.owner().address().equals(owner)) {
            return Decision.refuse(
                    Code.NOT_YOURS,
                    "the new process would belong to " + founding.owner().brief(),
                    "name the owner of the account that founds it, " + owner);
        }
        if (founding.backing().isPresent()) {
            return signedBacking();
        }
        long until = context.timestampMillis() + AccountRules.FOUNDING_MILLIS + founding.lastsMillis();
        ProcessId process = acts.nextChild(founding.kind());
        var backing =
                new Backing(owner, state.nextLock(), "founding", act.asset(), act.amount(), until, state.currentKeys());
        Optional<Refusal> unfit = founding.unfit(backing, context);
        if (unfit.isPresent()) {
            return new Decision.Refused<>(unfit.get());
        }
        Amount price = NetworkFee.creationPrice(context.law());
        Amount free = state.balance().minus(act.asset().isAtn() ? act.amount().min(state.balance()) : Amount.ZERO);
        if (!free.covers(price)) {
            return cannotPayCreation(act, price);
        }
        acts.event(new AccountEvent.Created(process));
        Decision<AccountEvent> created = act.amount().isZero()
                ? acts.send(process, founding).accept()
                : lock(acts, process, backing, Optional.of(founding));
        // ACC-25: the price is sent last, so that it does not change the new process's id.
        return price.isZero() || created instanceof Decision.Refused
                ? created
                : send(acts, NetworkFee.collector(context.genesis()), price, Asset.ATN, Optional.empty())
                        .accept();
    }

    private Decision<AccountEvent> cannotPayCreation(Creation act, Amount price) {
        Amount locked = act.asset().isAtn() ? act.amount() : Amount.ZERO;
        Amount missing = sum(List.of(locked, price)).orElse(locked).minus(state.balance());
        return Decision.refuse(
                Code.INSUFFICIENT_FUNDS,
                "balance " + state.balance() + " ATN, and this network charges " + price + " ATN for a new process"
                        + (act.amount().isZero()
                                ? ""
                                : ", besides its " + act.asset().describe(act.amount())),
                "add " + missing + " ATN and retry");
    }

    private MandateRules mandates() {
        return new MandateRules(state, context);
    }

    /** ACC-12, ACC-14. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.GrantMandate command) {
        Optional<Refusal> against = mandates().againstGrant(command.mandate(), command.under());
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Acts<AccountEvent> acts = command.under() == 0 ? actsOf(context.signer().address()) : Acts.in(context);
        return acts.event(new AccountEvent.MandateGranted(state.nextMandate(), command.mandate(), command.under()))
                .accept();
    }

    /** ACC-15. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.RevokeMandate command) {
        Optional<Refusal> against = mandates().againstRevoking(command.mandate());
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        return Acts.<AccountEvent>in(context)
                .event(new AccountEvent.MandateRevoked(command.mandate()))
                .accept();
    }

    /** ACC-13, ACC-18. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.TransferUnder command) {
        Optional<Refusal> against = mandates().againstTransfer(command);
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        return transfer(
                Acts.<AccountEvent>in(context)
                        .event(new AccountEvent.MandateSpent(command.mandate(), command.amount())),
                state.owner().orElseThrow(),
                new AccountCommand.Transfer(command.to(), command.amount(), command.asset(), command.act()));
    }

    /** ACC-13: what a holder of a mandate creates belongs to the owner; what is locked for it counts towards the cap. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.CreateUnder command) {
        long mandate = command.mandate();
        Optional<Refusal> against = mandates().againstUse(mandate, Right.CREATE);
        if (against.isEmpty() && !command.amount().isZero()) {
            against = mandates().againstLock(mandate, command.amount(), command.asset());
        }
        // ACC-25: otherwise a holder could empty the account with creations that lock nothing.
        Amount price = NetworkFee.creationPrice(context.law());
        Amount spent = sum(List.of(command.amount(), price)).orElse(command.amount());
        if (against.isEmpty() && !price.isZero()) {
            against = mandates().againstSpending(mandate, spent, Asset.ATN);
        }
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Acts<AccountEvent> acts = Acts.in(context);
        if (!spent.isZero()) {
            acts.event(new AccountEvent.MandateSpent(mandate, spent));
        }
        return create(acts, state.owner().orElseThrow(), command);
    }

    /** ACC-04: the lock exists before its holder is told. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Lock command) {
        Optional<Decision<AccountEvent>> foreign = unlessOwner();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        return lock(actsOf(asker()), asker(), command);
    }

    /** ACC-19. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.LockUnder command) {
        Optional<Refusal> against = mandates().againstLocking(command);
        if (against.isPresent()) {
            return new Decision.Refused<>(against.get());
        }
        Acts<AccountEvent> acts = Acts.<AccountEvent>in(context)
                .event(new AccountEvent.MandateSpent(command.mandate(), command.amount()));
        return lock(acts, state.owner().orElseThrow(), command.lock());
    }

    private Decision<AccountEvent> lock(Acts<AccountEvent> acts, Hash owner, AccountCommand.Lock command) {
        if (!PURPOSE.matcher(command.purpose()).matches()
                || command.amount().isZero()
                || command.untilMillis() <= context.timestampMillis()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "a lock of " + command.asset().describe(command.amount()) + " as '" + command.purpose() + "' until "
                            + command.untilMillis() + ", now " + context.timestampMillis(),
                    "lock more than zero until a later time, for a purpose of 1 to 32 letters a to z, digits and hyphens");
        }
        if (command.act()
                .filter(act -> !(act instanceof Backed) || act instanceof Enclosed || act instanceof Founding)
                .isPresent()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the command cannot be sent with a lock",
                    "send a command that docs/spec lists as sent with a lock");
        }
        Optional<Backed> act = command.act().map(Backed.class::cast);
        if (act.flatMap(Backed::backing).isPresent()) {
            return signedBacking();
        }
        var backing = new Backing(
                owner,
                state.nextLock(),
                command.purpose(),
                command.asset(),
                command.amount(),
                command.untilMillis(),
                state.currentKeys());
        Optional<Refusal> unfit = act.flatMap(backed -> backed.unfit(backing, context));
        return unfit.isPresent() ? new Decision.Refused<>(unfit.get()) : lock(acts, command.holder(), backing, act);
    }

    private static Decision<AccountEvent> signedBacking() {
        return Decision.refuse(
                Code.INVALID_ARGUMENT, "the command names its own backing", "leave it out: the account fills it in");
    }

    /** ACC-04, ACC-09, STAKE-07. */
    private Decision<AccountEvent> lock(
            Acts<AccountEvent> acts, ProcessId holder, Backing backing, Optional<? extends Backed> act) {
        StakeReuse released = act.isPresent() ? StakeReuse.forLock(state, holder, backing, context) : StakeReuse.NONE;
        Amount fromBalance = backing.amount().minus(released.total().min(backing.amount()));
        if (!state.balance(backing.asset()).covers(fromBalance)) {
            return tooPoor(fromBalance, backing.asset());
        }
        if (state.locks().size() >= AccountRules.MAX_LOCKS) {
            return Decision.refuse(
                    Code.FULL, "the account holds " + AccountRules.MAX_LOCKS + " locks", "withdraw one that is free");
        }
        Optional<ReusedStake> reused = released.take(acts, backing.amount(), context.timestampMillis());
        acts.event(new AccountEvent.Locked(
                backing.lock(), holder, backing.purpose(), backing.asset(), backing.amount(), backing.untilMillis()));
        reused.ifPresent(part -> acts.event(new AccountEvent.Restaked(backing.lock(), part)));
        act.ifPresent(backed -> acts.send(holder, backed.with(backing)));
        return acts.accept();
    }

    /**
     * ACC-05: free is what its holder has released, and what it kept until the end of the lock's time. From then on anybody may say so:
     * nobody signs for the account of a process, and the money stays in the account.
     */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Withdraw command) {
        Lock lock = state.locks().get(command.lock());
        boolean ended = lock != null && lock.untilMillis() <= context.timestampMillis();
        Optional<Decision<AccountEvent>> foreign = ended ? Optional.empty() : unlessOwner();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        if (lock == null) {
            return noSuchLock(command.lock());
        }
        if (!ended) {
            return Decision.refuse(
                    Code.STILL_LOCKED,
                    "lock " + command.lock() + " ends in " + (lock.untilMillis() - context.timestampMillis()) + " ms"
                            + (lock.released() ? "" : ", and " + lock.holder() + " holds it as " + lock.purpose()),
                    lock.released() ? "retry then" : "leave what it backs, or retry then");
        }
        return Acts.<AccountEvent>in(context)
                .event(new AccountEvent.Unlocked(command.lock()))
                .accept();
    }

    /** KEY-01 to KEY-05. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.RegisterKey command) {
        Optional<Refusal> against =
                context.unlessOwner().or(() -> new KeyRules(state, context).againstRegistering(command));
        return against.isPresent() ? new Decision.Refused<>(against.get()) : change(command.use(), command.key());
    }

    /** KEY-04. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.RevokeKey command) {
        Optional<Refusal> against =
                context.unlessOwner().or(() -> new KeyRules(state, context).againstRevoking(command.use()));
        return against.isPresent() ? new Decision.Refused<>(against.get()) : change(command.use(), Bytes.EMPTY);
    }

    private Decision<AccountEvent> change(KeyUse use, Bytes key) {
        return actsOf(asker())
                .event(new AccountEvent.KeyChanged(use, key, context.slot()))
                .accept();
    }

    private Decision<AccountEvent> noSuchLock(long number) {
        return Decision.refuse(Code.NO_SUCH_LOCK, "there is no lock " + number, "list the account's locks");
    }

    /** ACC-06, ACC-16: money comes from accounts only, and of no more assets than an account may hold. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Credit command) {
        if (!context.sentByKind(Kind.ACCOUNT)) {
            return notAuthorised("an account");
        }
        if (!context.accountOf(command.owner()).equals(context.self())) {
            return Decision.refuse(
                    Code.NOT_YOURS,
                    context.self().brief() + " is not the account of "
                            + command.owner().brief(),
                    "credit " + context.accountOf(command.owner()));
        }
        Asset asset = command.asset();
        if (!takes(asset)) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    command.owner().brief() + " does not take asset " + asset,
                    "have its owner accept that first: autonet account accept");
        }
        if (sum(List.of(state.balance(asset), command.amount())).isEmpty()) {
            return Decision.refuse(
                    Code.FULL, "the account cannot hold " + asset.describe(command.amount()) + " more", "credit less");
        }
        if (!asset.isAtn()
                && !state.assets().containsKey(asset)
                && state.assets().size() >= AccountRules.MAX_ASSETS) {
            return Decision.refuse(
                    Code.FULL,
                    "the account holds " + AccountRules.MAX_ASSETS + " assets besides ATN",
                    "let its owner transfer the whole balance of one of them");
        }
        Acts<AccountEvent> acts = actsOf(command.owner()).event(new AccountEvent.Credited(command.amount(), asset));
        FeeAccount.announce(acts, state, command, context);
        if (command.act().isEmpty()) {
            command.locked()
                    .filter(award -> asset.isAtn())
                    .ifPresent(award -> award.lock(acts, state, command.amount(), context.timestampMillis()));
            return acts.accept();
        }
        if (command.act().get() instanceof Enclosed enclosed
                && enclosed.backing().isPresent()) {
            return keep(acts, enclosed, enclosed.backing().get(), command);
        }
        if (command.act().get() instanceof Addressed news) {
            return acts.send(news.receiver(), news).accept();
        }
        return Decision.refuse(Code.INVALID_ARGUMENT, "nothing like that comes with money", "send the money alone");
    }

    /** ACC-21: anybody can found organisations, and so issue as many assets as it likes. */
    private boolean takes(Asset asset) {
        return context.genesis().has(asset)
                || state.accepted().contains(asset.token())
                || context.accountOf(asset.token()).equals(context.self());
    }

    /** ACC-21. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Accept command) {
        Optional<Decision<AccountEvent>> foreign = unlessOwner();
        if (foreign.isPresent()) {
            return foreign.get();
        }
        List<Hash> assets = command.assets();
        return assets.size() > AccountRules.MAX_ASSETS
                        || !assets.equals(assets.stream().distinct().sorted().toList())
                ? Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        assets.size() + " assets",
                        "name at most " + AccountRules.MAX_ASSETS + ", in ascending order, each once")
                : actsOf(asker()).event(new AccountEvent.Accepted(assets)).accept();
    }

    /** DAO-12: only a new organisation sends this, and only for the asset that its own id names. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Issue command) {
        return fromOwningProcess()
                        && context.sentByKind(Kind.DAO)
                        && command.asset().token().equals(context.sender().hash())
                ? actsOf(asker())
                        .event(new AccountEvent.Issued(command.asset(), command.amount()))
                        .accept()
                : notAuthorised("the organisation that owns it, and by whose id the asset is named,");
    }

    /** ACC-20: the money is there, and locked until the process has taken what came with it. */
    private Decision<AccountEvent> keep(
            Acts<AccountEvent> acts, Enclosed enclosed, Backing sent, AccountCommand.Credit credit) {
        if (state.locks().size() >= AccountRules.MAX_LOCKS) {
            return Decision.refuse(
                    Code.FULL,
                    AccountRules.MAX_LOCKS + " payments wait for "
                            + enclosed.receiver().brief(),
                    "send it again when it has taken some");
        }
        var backing = new Backing(
                sent.owner(), state.nextLock(), PAYMENT, credit.asset(), credit.amount(), Long.MAX_VALUE, sent.keys());
        return acts.event(new AccountEvent.Locked(
                        backing.lock(),
                        enclosed.receiver(),
                        PAYMENT,
                        credit.asset(),
                        credit.amount(),
                        backing.untilMillis()))
                .send(enclosed.receiver(), enclosed.with(backing))
                .accept();
    }

    private boolean fromOwningProcess() {
        return context.origin() instanceof Origin.Process source
                && context.accountOf(source.id().hash()).equals(context.self());
    }

    /** ACC-11, ACC-17: what an ended project did not spend goes back to its owner; of nothing, nothing is sent. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Sweep command) {
        if (!fromOwningProcess()) {
            return notAuthorised("the process that owns this escrow");
        }
        Acts<AccountEvent> acts = Acts.in(context);
        if (!state.balance().isZero()) {
            send(acts, command.to(), state.balance(), Asset.ATN, Optional.empty());
        }
        state.assets().forEach((asset, amount) -> send(acts, command.to(), amount, asset, Optional.empty()));
        return acts.accept();
    }

    /** FEE-05. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Divide command) {
        if (!fromOwningProcess() || !context.sentByKind(Kind.COMMITTEE)) {
            return notAuthorised("the committee that owns it");
        }
        Acts<AccountEvent> acts = Acts.in(context);
        FeeAccount.divide(state.balance(), command.shares())
                .forEach(part -> send(acts, part.owner(), part.amount(), Asset.ATN, Optional.empty()));
        return acts.accept();
    }

    /** ACC-07: why the asker may not release a lock; absent if it may. */
    private Optional<Decision<AccountEvent>> unlessHolder(long number) {
        Lock lock = state.locks().get(number);
        if (lock == null) {
            return Optional.of(noSuchLock(number));
        }
        if (!context.sentBy(lock.holder())) {
            return Optional.of(notAuthorised("the process that holds the lock"));
        }
        return lock.released() ? Optional.of(tooLate(number)) : Optional.empty();
    }

    /** ACC-07: why the asker has no claim on a lock; absent if it has. */
    private Optional<Decision<AccountEvent>> unlessClaimant(long number) {
        return unlessClaimant(number, context.timestampMillis());
    }

    private Optional<Decision<AccountEvent>> unlessClaimant(long number, long atMillis) {
        return unlessHolder(number)
                .or(() -> Tables.at(state.locks(), number).untilMillis() <= atMillis
                        ? Optional.of(tooLate(number))
                        : Optional.empty());
    }

    private static Decision<AccountEvent> tooLate(long number) {
        return Decision.refuse(Code.ALREADY_DONE, "lock " + number + " was released or has ended", "pay before that");
    }

    /** ACC-07, ACC-10: what a lock cannot cover is refused as a whole. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Pay command) {
        // The holder's time counts: this account's host may be the owner's, and stamp what it likes.
        long sent = context.origin() instanceof Origin.Process holder ? holder.sentMillis() : context.timestampMillis();
        // An outage moves the holder's deadlines but not the lock's end, so the claim lasts until the lock is
        // withdrawn.
        Optional<Decision<AccountEvent>> foreign = RulesFeature.MARKET_REMEDIES.isEnacted(context.law())
                ? unlessHolder(command.lock())
                : unlessClaimant(command.lock(), sent);
        if (foreign.isPresent()) {
            return foreign.get();
        }
        Lock lock = Tables.at(state.locks(), command.lock());
        Optional<Amount> total =
                sum(command.payments().stream().map(Payment::amount).toList());
        if (total.isEmpty() || !lock.amount().covers(total.get())) {
            return Decision.refuse(
                    Code.INSUFFICIENT_FUNDS,
                    "the payments add up to more than the " + lock.asset().describe(lock.amount()) + " that are locked",
                    "pay at most what is locked");
        }
        Acts<AccountEvent> acts = Acts.in(context);
        acts.event(new AccountEvent.Paid(command.lock(), total.get()));
        for (Payment payment : command.payments()) {
            if (!payment.amount().isZero()) {
                acts.send(
                        context.accountOf(payment.owner()),
                        new AccountCommand.Credit(
                                payment.owner(),
                                payment.amount(),
                                lock.asset(),
                                Optional.empty(),
                                AwardLock.of(lock, payment.owner(), context)));
            }
        }
        return acts.accept();
    }

    /** ACC-05, ACC-07: also after the lock's end, so that the money does not wait for a signature. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Release command) {
        Optional<Decision<AccountEvent>> foreign = unlessHolder(command.lock());
        if (foreign.isPresent()) {
            return foreign.get();
        }
        long free = Tables.at(state.locks(), command.lock()).freeMillis(command.freeMillis());
        return Acts.<AccountEvent>in(context)
                .event(
                        free <= context.timestampMillis()
                                ? new AccountEvent.Unlocked(command.lock())
                                : new AccountEvent.Released(command.lock(), free))
                .accept();
    }

    /** ACC-24: once, so that nobody can wait for a better one. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Stamp command) {
        Optional<Decision<AccountEvent>> foreign = unlessClaimant(command.lock());
        if (foreign.isPresent()) {
            return foreign.get();
        }
        return Tables.at(state.locks(), command.lock()).beacon().isPresent()
                ? Decision.refuse(
                        Code.ALREADY_DONE, "lock " + command.lock() + " has its beacon", "nothing is left to do")
                : Acts.<AccountEvent>in(context)
                        .event(new AccountEvent.Stamped(command.lock(), command.beacon()))
                        .accept();
    }

    /** ACC-20. */
    @Override
    public Decision<AccountEvent> on(AccountCommand.Refund command) {
        Optional<Decision<AccountEvent>> foreign = unlessClaimant(command.lock());
        if (foreign.isPresent()) {
            return foreign.get();
        }
        return giveBack(
                        Acts.in(context),
                        command.lock(),
                        command.payer(),
                        command.news().filter(Addressed.class::isInstance).map(Addressed.class::cast))
                .accept();
    }

    /** ACC-08, STAKE-08: returns a lock that its holder refused. A reused part stays locked, but pays a fee that the rest cannot. */
    void returnRefused(Acts<AccountEvent> acts, long number, Refusal refusal) {
        Lock lock = Tables.at(state.locks(), number);
        Amount fee = refusal.code() == Code.NOT_THE_CREATOR ? feeForMadeUp(lock) : Amount.ZERO;
        Optional<ReusedStake> kept = lock.reused().filter(part -> part.freeMillis() > context.timestampMillis());
        if (kept.isEmpty()) {
            acts.event(new AccountEvent.Unlocked(number));
        } else {
            Amount uncoveredFee = fee.minus(state.balance().min(fee));
            Amount staying = kept.get().amount().min(lock.amount().minus(uncoveredFee));
            acts.event(new AccountEvent.Reduced(number, lock.amount().minus(staying)));
            acts.event(new AccountEvent.Released(number, kept.get().freeMillis()));
        }
        if (!fee.isZero()) {
            send(acts, context.genesis().treasury().address(), fee, Asset.ATN, Optional.empty());
        }
    }

    /** ACC-23: what was sent to a process that nobody created has left a log there, for which the sender pays. */
    private Amount feeForMadeUp(Lock returned) {
        Amount balance = state.balance(Asset.ATN);
        Amount there = returned.asset().isAtn() ? balance.plus(returned.amount()) : balance;
        return context.law().amount(Parameter.FIRST_PAYMENT).min(there);
    }

    /** ACC-20: with the news, so that whoever hears it has the money. */
    Acts<AccountEvent> giveBack(Acts<AccountEvent> acts, long number, Hash payer, Optional<Addressed> news) {
        Lock lock = Tables.at(state.locks(), number);
        acts.event(new AccountEvent.Unlocked(number));
        return send(acts, payer, lock.amount(), lock.asset(), news.map(Command.class::cast));
    }

    /** Absent if no account can hold that much. */
    private static Optional<Amount> sum(List<Amount> amounts) {
        BigInteger sum = BigInteger.ZERO;
        for (Amount amount : amounts) {
            sum = sum.add(amount.units());
        }
        return sum.bitLength() > Amount.MAX_BITS ? Optional.empty() : Optional.of(new Amount(sum));
    }
}
