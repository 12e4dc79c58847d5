package computer.autonet.protocol.program;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Job;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides for programs: in which order they get their messages, and what becomes of their answers. It never runs them. */
public final class ProgramRules implements Rules<ProgramState, ProgramCommand, ProgramEvent> {
    /** Ids begin with {@code prog} where they are written as ao writes them, so that an address is never taken for a program. */
    public static final Kind KIND = Kind.of(10, "program", Bytes.of(new byte[] {(byte) 0xa6, (byte) 0xba, 0x20}));

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public ProgramState initial(ProcessId id, Genesis genesis) {
        return ProgramState.none(id);
    }

    @Override
    public Decision<ProgramEvent> decide(ProgramState state, ProgramCommand command, Context context) {
        return command.accept(new Turn(state, context));
    }

    /** PROG-03. */
    @Override
    public Optional<Job> awaited(ProgramState state) {
        return state.waiting() > 0 && !state.tank().isEmpty() && !state.isClaimed()
                ? Optional.of(new Job(
                        Run.FUNCTION, new Run(state, state.answered() + Math.min(state.waiting(), Run.MOST), false)))
                : Optional.empty();
    }

    @Override
    public Optional<Job> trial(ProgramState state, Bytes question) {
        return state.spawn().isPresent()
                ? Optional.of(new Job(Run.FUNCTION, new Trial(state, question)))
                : Optional.empty();
    }

    @Override
    public Optional<Computation> computation(ProgramState state, ProgramCommand command) {
        if (command instanceof ProgramCommand.Take take) {
            return state.accepting(take.item()).flatMap(claim -> state.claimedComputation());
        }
        return command instanceof ProgramRequest.Computed computed
                        && computed.from() == state.answered()
                        && !computed.answers().isEmpty()
                        && computed.next() <= state.next()
                        && isNews(state, computed)
                ? Optional.of(computation(state, computed))
                : Optional.empty();
    }

    static Computation computation(ProgramState state, ProgramRequest.Computed computed) {
        return new Computation(new Job(Run.FUNCTION, new Run(state, computed.next(), true)), computed);
    }

    /** PROG-17: what attesters have refuted makes room for another result only. If they were at odds, the same may come again. */
    private static boolean isNews(ProgramState state, ProgramRequest.Computed computed) {
        return state.claim()
                .map(claim -> !state.isClaimed()
                        && !(claim.isRefuted(state.attesters().orElseThrow())
                                && claim.digest().equals(computed.digest())))
                .orElse(true);
    }

    /** PROG-17: a claim that nobody has attested is nobody's answer, so nobody need check it. */
    @Override
    public boolean notesResults(ProgramState state) {
        return state.attesters().isPresent();
    }

    /** PROG-20: a result that nobody has contested. */
    @Override
    public Optional<Computation> noted(ProgramState state) {
        return state.standsAtMillis().isPresent() ? state.claimedComputation() : Optional.empty();
    }

    @Override
    public ProgramState evolve(ProgramState state, ProgramEvent event) {
        throw new IllegalStateException("what happened to a program stands in its entry, too: " + event);
    }

    @Override
    public ProgramState evolve(ProgramState state, ProgramEvent event, Draft entry) {
        if (event instanceof ProgramEvent.Spawned spawned) {
            return state.spawned(entry, spawned);
        }
        if (event instanceof ProgramEvent.Assigned assigned) {
            ProgramState told = state.assigned(Letter.of(state.self(), entry, assigned.gas()));
            return entry.input() instanceof Input.Tick ? told.stopped() : told;
        }
        if (event instanceof ProgramEvent.Ticked ticked) {
            return state.ticked(ticked);
        }
        if (event instanceof ProgramEvent.Answered) {
            return state.answered(entry);
        }
        if (event instanceof ProgramEvent.Claimed) {
            return state.claimed(entry);
        }
        if (event instanceof ProgramEvent.Attested) {
            return state.attested(entry);
        }
        if (event instanceof ProgramEvent.Bonded) {
            return state.bonded(entry);
        }
        if (event instanceof ProgramEvent.Pruned pruned) {
            return state.pruned(pruned.rows());
        }
        return event instanceof ProgramEvent.Refilled refilled
                ? state.refilled(refilled.hourlyGas(), entry.timestampMillis())
                : state.fuelled(((ProgramEvent.Fuelled) event).gas(), entry.timestampMillis());
    }

    // By the clock

    /** PROG-02: what other programs send is never refused for want of room, and so never lost. */
    @Override
    public boolean isBusy(ProgramState state) {
        return state.isFull();
    }

    /** PROG-10: the clock of a program does not stop while nobody hosts it. The window in which results are contested does (PROG-20). */
    @Override
    public boolean keepsSchedule(ProgramState state) {
        return state.standsAtMillis().isEmpty();
    }

    @Override
    public ProgramState extended(ProgramState state, long byMillis) {
        return state.extended(byMillis);
    }

    @Override
    public OptionalLong deadlineMillis(ProgramState state) {
        return state.dueMillis();
    }

    @Override
    public Decision.Accepted<ProgramEvent> onDeadline(ProgramState state, Context context) {
        var turn = new Turn(state, context);
        turn.refill();
        if (state.standsAtMillis().isPresent()) {
            Claim claim = state.claim().orElseThrow();
            turn.settle(claim.vouched(), claim.contested());
            turn.answer(state.result(claim));
            return turn.accepted();
        }
        if (state.tank().isEmpty()) {
            // It is either the next hour, or time for its clock.
            return context.timestampMillis() < state.tank().refillMillis()
                    ? turn.next().accepted()
                    : turn.accepted();
        }
        if (state.cron().isPresent()) {
            Cron cron = state.cron().get();
            long upTo = Math.min(
                    cron.dueBy(context.timestampMillis()), cron.next() + ProgramState.MOST_TICKS - state.waiting() - 1);
            turn.acts.event(new ProgramEvent.Ticked(
                    state.next(), cron.next(), upTo, context.law().get(Parameter.PROGRAM_GAS)));
        }
        return turn.accepted();
    }

    // What came back

    @Override
    public Decision.Accepted<ProgramEvent> onBounce(
            ProgramState state, Command ours, Refusal refusal, Context context) {
        return ours instanceof ProgramRequest
                        || ours instanceof AccountCommand.Transfer
                        || ours instanceof AccountCommand.TransferUnder
                ? new Turn(state, context).next().accepted()
                : new Decision.Accepted<>(List.of(), List.of());
    }

    @Override
    public Decision.Accepted<ProgramEvent> onDone(
            ProgramState state, Command ours, List<Event> events, Context context) {
        return new Turn(state, context).next().accepted();
    }

    private record Turn(ProgramState state, Context context, Acts<ProgramEvent> acts)
            implements ProgramCommand.Visitor<Decision<ProgramEvent>> {
        Turn(ProgramState state, Context context) {
            this(state, context, Acts.in(context));
        }

        /** PROG-07. */
        void refill() {
            if (context.timestampMillis() >= state.tank().refillMillis()) {
                acts.event(new ProgramEvent.Refilled(context.law().get(Parameter.PROGRAM_HOURLY_GAS)));
            }
        }

        /** The entry's message is the program's next. */
        Turn next() {
            refill();
            acts.event(new ProgramEvent.Assigned(state.next(), context.law().get(Parameter.PROGRAM_GAS)));
            return this;
        }

        Decision.Accepted<ProgramEvent> accepted() {
            return (Decision.Accepted<ProgramEvent>) acts.accept();
        }

        @Override
        public Decision<ProgramEvent> on(ProgramCommand.Take command) {
            DataItem item = command.item();
            if (item.target().isEmpty()) {
                return found(item.tags());
            }
            if (state.isAttestation(item)) {
                return attest(item);
            }
            if (Assignment.wrapsHybrid(item) && RulesFeature.HYBRID_SIGNATURES.isEnacted(context.law())) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "a message with a hybrid signature cannot be assigned",
                        "let the signer send it to this program");
            }
            return Assignment.within(item)
                    .map(message -> assigned(item, message))
                    .orElseGet(() -> take(context.signer().address()));
        }

        /** PROG-16. */
        private Decision<ProgramEvent> assigned(DataItem item, DataItem message) {
            if (state.spawn().isEmpty()) {
                return nobody();
            }
            if (!state.spawn().get().acceptsAssigned()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        "the program takes no messages that were sent to others",
                        "let the signer send it to this one");
            }
            Hash self = context.self().hash();
            if (message.target().isEmpty()
                    || message.target().get().equals(self)
                    || Assignment.within(message).isPresent()
                    || !Assignment.isWhole(item, message, self)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "this assigns no message of another program",
                        "assign one with 'autonet program assign'");
            }
            return message.signatureValid()
                    ? take(message.signer().address())
                    : Decision.refuse(
                            Code.BAD_SIGNATURE,
                            "nobody signed the assigned message",
                            "assign it as its program got it");
        }

        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Found command) {
            if (!(context.origin() instanceof Origin.Process origin)
                    || !ProcessId.created(KIND, origin.id(), origin.slot(), origin.index())
                            .equals(context.self())) {
                return Decision.refuse(
                        Code.NOT_THE_CREATOR,
                        "nobody can be founded by " + context.origin(),
                        "send to the id that the creating entry gives");
            }
            return found(command.birth().tags());
        }

        /** PROG-01. */
        private Decision<ProgramEvent> found(List<Tag> tags) {
            if (state.spawn().isPresent()) {
                return Decision.refuse(Code.ALREADY_DONE, "the program exists", "send messages to it");
            }
            if (!Letter.value(tags, "Type").equals(Optional.of("Process"))) {
                return Decision.refuse(
                        Code.MALFORMED,
                        "a message without a target founds a program, and has Type=Process",
                        "set a target, or that tag");
            }
            Optional<BlobId> module = ProgramState.module(tags);
            if (module.isEmpty()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the tag Module names no blob",
                        "give the 43 characters that 'autonet program publish' prints");
            }
            if (Letter.value(tags, Cron.INTERVAL).isPresent()
                    && Letter.value(tags, Cron.INTERVAL).flatMap(Cron::interval).isEmpty()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        Cron.INTERVAL + " is '"
                                + Letter.value(tags, Cron.INTERVAL).orElseThrow() + "'",
                        "write it as 10-seconds, 5-minutes, 1-hour, 1-day or 1-week, and at least a second");
            }
            Optional<String> accepted = Letter.value(tags, Spawn.ACCEPTED);
            if (accepted.isPresent() && !Spawn.isAccepted(accepted.get())) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        Spawn.ACCEPTED + " is '" + accepted.get() + "'",
                        "name senders by their 43 characters, or all programs by 'programs', with commas between them");
            }
            if (Attesters.areMalformed(tags)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        Attesters.NAMED + " and " + Attesters.NEEDED + " name nobody who could attest",
                        "name up to 99 people by their 43 characters, with commas between them, and how many have to agree");
            }
            if (BondTerms.areMalformed(tags)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        BondTerms.BOND + " and " + BondTerms.WINDOW + " do not say how a result comes to count",
                        "give a sum of ATN such as 100, a time such as 1-hour, and " + Attesters.NAMED
                                + ", who decide if somebody contests a result");
            }
            if (TrainedModel.isMalformed(tags)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        TrainedModel.TAG + " names no model that a program can ask",
                        "write it as BLOB mlp 8x8 -> 10; 'autonet program spawn --model PROJECT' does");
            }
            return acts.event(new ProgramEvent.Spawned(
                            module.get(),
                            context.law().get(Parameter.PROGRAM_GAS),
                            context.law().get(Parameter.PROGRAM_HOURLY_GAS),
                            TrainedModel.of(tags).map(TrainedModel::blob),
                            RulesFeature.STRICT_MODULES.isEnacted(context.law())))
                    .accept();
        }

        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Deliver command) {
            return context.sentByKind(KIND) || context.sentByKind(Kind.DAO)
                    ? take(context.sender().hash())
                    : Decision.refuse(
                            Code.NOT_AUTHORISED,
                            "only programs and organisations send this",
                            "sign a data item of protocol 'ao'");
        }

        /** PROG-14: the money stays locked until the message has its answer. */
        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Receive command) {
            if (!context.sentBy(account())
                    || command.sender().isEmpty()
                    || command.backing().isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only the program's account sends this", "enclose it in a Transfer");
            }
            return take(command.sender().get());
        }

        /** PROG-14: as what comes back by itself (PROG-05), it is always taken. */
        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Returned command) {
            if (!context.sentByKind(Kind.ACCOUNT)) {
                return Decision.refuse(Code.NOT_AUTHORISED, "only an account sends this", "send a message instead");
            }
            return state.spawn().isEmpty() ? nobody() : next().acts.accept();
        }

        /** MARKET-10: the program asked for it, so it is always taken. */
        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Purchased command) {
            if (!context.sentByKind(Kind.ACCOUNT) && !context.sentByKind(MarketRules.KIND)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only a market or an account sends this", "send a message instead");
            }
            return state.spawn().isEmpty() ? nobody() : next().acts.accept();
        }

        private Decision<ProgramEvent> nobody() {
            return Decision.refuse(
                    Code.NO_SUCH_PROCESS,
                    "nobody founded " + context.self(),
                    "check the target; a program founded just now is there a moment later");
        }

        /** PROG-02, PROG-13. */
        private Decision<ProgramEvent> take(Hash sender) {
            if (state.spawn().isEmpty()) {
                return nobody();
            }
            if (!sender.equals(context.self().hash())
                    && !state.spawn().get().accepts(sender, context.sentByKind(KIND))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        "the program does not take messages of " + ProgramState.text(sender),
                        "ask its owner for another way to it, or for a program that takes yours");
            }
            if (state.isFull()) {
                return Decision.refuse(
                        Code.FULL,
                        state.waiting() + " messages wait for the program",
                        "send it again when it has answered some");
            }
            if (state.tank().isEmpty()
                    && context.timestampMillis() < state.tank().refillMillis()) {
                long minutes = (state.tank().refillMillis() - context.timestampMillis()) / 60_000 + 1;
                return Decision.refuse(
                        Code.INSUFFICIENT_FUNDS,
                        "the program has used its free gas of this hour",
                        "wait for " + minutes + " minutes, or buy gas for it: autonet program fuel");
            }
            return next().acts.accept();
        }

        /** PROG-08: bought gas stays with the program, and its price goes to the treasury. */
        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Fuel command) {
            Optional<Backing> locked = command.backing();
            if (locked.isEmpty()
                    || !context.sentBy(context.accountOf(locked.get().owner()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only an account sends this", "sign a Lock for the program");
            }
            if (state.spawn().isEmpty()) {
                return Decision.refuse(
                        Code.NO_SUCH_PROCESS, "nobody founded " + context.self(), "check the id of the program");
            }
            Backing backing = locked.get();
            BigInteger gas = backing.amount()
                    .units()
                    .multiply(BigInteger.valueOf(context.law().get(Parameter.GAS_PER_ATN)))
                    .divide(ATN);
            if (!backing.asset().isAtn() || gas.signum() == 0 || gas.compareTo(MOST_GAS) > 0) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        backing.asset().describe(backing.amount()) + " buys no gas",
                        "lock between a millionth and a million ATN");
            }
            Hash treasury = context.genesis().treasury().address();
            return acts.event(new ProgramEvent.Fuelled(gas.longValueExact()))
                    .send(
                            context.accountOf(backing.owner()),
                            new AccountCommand.Pay(backing.lock(), List.of(new Payment(treasury, backing.amount()))))
                    .send(context.accountOf(backing.owner()), new AccountCommand.Release(backing.lock(), 0))
                    .accept();
        }

        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Computed command) {
            refill();
            if (state.attesters().isPresent()) {
                acts.event(new ProgramEvent.Claimed(command.image().map(Image::blob)));
            } else {
                answer(command);
            }
            return acts.accept();
        }

        /** PROG-17. */
        private Decision<ProgramEvent> attest(DataItem item) {
            if (Claim.result(item).isEmpty()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the attestation names no " + Claim.RESULT,
                        "have 'autonet program attest' make it");
            }
            if (state.claim().filter(claim -> claim.isOpenTo(item)).isEmpty()) {
                return Decision.refuse(
                        Code.ALREADY_DONE,
                        "the result that you attest does not wait for you",
                        "attest the one that waits now, if there is one");
            }
            acts.event(new ProgramEvent.Attested());
            Claim claim = state.claim().get();
            Attesters attesters = state.attesters().orElseThrow();
            if (state.accepting(item).isPresent()) {
                settle(claim.vouched(), claim.contested());
                answer(state.result(claim));
            } else if (claim.with(item).isRefuted(attesters)) {
                settle(claim.contested(), claim.vouched());
            } else if (claim.with(item).isDisputed(attesters)) {
                claim.vouched().ifPresent(this::release);
                claim.contested().ifPresent(this::release);
            }
            return acts.accept();
        }

        /** PROG-20. */
        @Override
        public Decision<ProgramEvent> on(ProgramRequest.Vouch command) {
            Optional<Backing> locked = command.backing();
            if (locked.isEmpty()
                    || !context.sentBy(context.accountOf(locked.get().owner()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "only an account sends this", "sign a Lock for the program");
            }
            if (state.spawn().isEmpty()) {
                return nobody();
            }
            if (state.bondTerms().isEmpty()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "nobody can vouch for what this program answers",
                        "found it with the tags " + BondTerms.BOND + " and " + BondTerms.WINDOW);
            }
            if (!state.isClaimed()
                    || state.claim().get().slot() != command.slot()
                    || state.claim().get().bond(command.result()).isPresent()) {
                return Decision.refuse(
                        Code.ALREADY_DONE,
                        "the result in slot " + command.slot() + " does not wait for your bond",
                        "look at the one that waits now, if there is one");
            }
            Backing backing = locked.get();
            BondTerms terms = state.bondTerms().get();
            if (!backing.asset().isAtn()
                    || !backing.amount().covers(terms.bond())
                    || backing.untilMillis()
                            < context.timestampMillis() + terms.windowMillis() + ProgramRequest.Vouch.RULING_MILLIS) {
                return Decision.refuse(
                        Code.STAKE_TOO_LOW,
                        backing.asset().describe(backing.amount()) + " until " + backing.untilMillis(),
                        "lock " + terms.bond() + " ATN for 31 days longer than the program's " + BondTerms.WINDOW);
            }
            return acts.event(new ProgramEvent.Bonded()).accept();
        }

        /**
         * PROG-20: whoever was wrong loses the bond. Half of it goes to whoever was right, and never more: a group that contests what it
         * has vouched for itself would lose nothing otherwise.
         */
        void settle(Optional<Bond> right, Optional<Bond> wrong) {
            wrong.ifPresent(lost -> {
                Amount bond = state.bondTerms().orElseThrow().bond();
                Amount won = right.isPresent() ? bond.share(1, 2) : Amount.ZERO;
                Hash treasury = context.genesis().treasury().address();
                List<Payment> payments = new ArrayList<>(List.of(new Payment(treasury, bond.minus(won))));
                right.ifPresent(winner -> payments.add(new Payment(winner.owner(), won)));
                acts.send(context.accountOf(lost.owner()), new AccountCommand.Pay(lost.lock(), payments));
                release(lost);
            });
            right.ifPresent(this::release);
        }

        private void release(Bond bond) {
            acts.send(context.accountOf(bond.owner()), new AccountCommand.Release(bond.lock(), 0));
        }

        /** PROG-05, PROG-06: what a program sends goes to programs; people read it in the answers. */
        void answer(ProgramRequest.Computed command) {
            acts.event(new ProgramEvent.Answered(command.image().map(Image::blob)));
            if (RulesFeature.ARCHIVED_HISTORY.isEnacted(context.law())
                    && state.answers().size() >= 2 * ProgramState.KEPT_COMPUTATIONS) {
                acts.event(new ProgramEvent.Pruned(ProgramState.KEPT_COMPUTATIONS));
            }
            long number = command.from();
            for (Answer answer : command.answers()) {
                Letter letter = Tables.at(state.inbox(), number++);
                letter.paid().ifPresent(paid -> settle(letter, paid, answer));
                answer.posts().forEach(this::send);
                for (Birth birth : answer.births()) {
                    acts.ask(acts.nextChild(KIND), new ProgramRequest.Found(birth));
                }
            }
        }

        private ProcessId account() {
            return context.accountOf(context.self().hash());
        }

        /** PROG-14: money is free before the program's account is asked to pay anything that follows from the message. */
        private void settle(Letter letter, Paid paid, Answer answer) {
            if (!answer.undone()) {
                acts.send(account(), new AccountCommand.Release(paid.lock(), 0));
                return;
            }
            Optional<Command> news = KIND.marks(letter.from())
                    ? Optional.of(new ProgramRequest.Returned(
                            letter.from(), context.self().hash(), News.failed(answer, letter)))
                    : Optional.empty();
            acts.send(account(), new AccountCommand.Refund(paid.lock(), paid.payer(), news));
        }

        private void send(Post post) {
            if (post.payment().isPresent()) {
                Hash payer = post.mandate()
                        .map(HeldMandate::owner)
                        .orElse(context.self().hash());
                acts.send(context.accountOf(payer), post.transfer(post.payment().get(), context));
            } else if (KIND.marks(post.target())) {
                acts.send(new ProcessId(KIND, post.target()), new ProgramRequest.Deliver(post));
            }
        }

        private static final BigInteger ATN = BigInteger.TEN.pow(18);
        private static final BigInteger MOST_GAS = BigInteger.valueOf(Long.MAX_VALUE / 1_000);
    }
}
