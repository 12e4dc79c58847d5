package computer.autonet.protocol.agreement;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.agreement.AgreementState.Keeper;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides for agreements: who shows what it keeps is paid, who is silent is charged, and what was not earned returns. */
public final class AgreementRules implements Rules<AgreementState, AgreementCommand, AgreementEvent> {
    public static final Kind KIND = Kind.of(9, "agreement");

    /** How often the committee is asked for one beacon, so that the log stays short. */
    private static final long MOST_ASKED = 100;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public AgreementState initial(ProcessId id, Genesis genesis) {
        return AgreementState.NONE;
    }

    @Override
    public boolean exists(AgreementState state) {
        return state.standing().isPresent();
    }

    @Override
    public Decision<AgreementEvent> decide(AgreementState state, AgreementCommand command, Context context) {
        return command.accept(new Answer(state, context));
    }

    @Override
    public AgreementState evolve(AgreementState state, AgreementEvent event) {
        return state.with(
                event instanceof AgreementEvent.Founded founded
                        ? founded.begun()
                        : event.evolve(state.standing().orElseThrow()));
    }

    @Override
    public OptionalLong deadlineMillis(AgreementState state) {
        return state.standing().filter(standing -> !standing.over()).stream()
                .mapToLong(Standing::dueMillis)
                .findFirst();
    }

    @Override
    public AgreementState extended(AgreementState state, long byMillis) {
        return state.standing()
                .map(standing -> state.with(standing.later(byMillis)))
                .orElse(state);
    }

    @Override
    public Decision.Accepted<AgreementEvent> onDeadline(AgreementState state, Context context) {
        var progress = new Progress(state.standing().orElseThrow(), context);
        progress.due();
        return progress.accepted();
    }

    /** AGREE-04, COMM-10: the committee may have too much to do, and is asked again. */
    @Override
    public Decision.Accepted<AgreementEvent> onBounce(
            AgreementState state, Command ours, Refusal refusal, Context context) {
        var progress = new Progress(state.standing().orElseThrow(), context);
        Standing now = progress.state;
        if (ours instanceof CommitteeCommand.Await await
                && await.answer() instanceof AgreementCommand.Challenge challenge
                && challenge.period() == now.period()
                && now.awaiting()) {
            long again = context.timestampMillis() + now.terms().periodMillis() / MOST_ASKED;
            progress.record(new AgreementEvent.Awaiting(Math.min(again, now.lastCallMillis())));
        } else if (ours instanceof AccountCommand.Pay pay
                && !now.over()
                && RulesFeature.MARKET_REMEDIES.isEnacted(context.law())) {
            progress.lost(context.sender(), pay.lock());
        }
        return progress.accepted();
    }

    /** What follows in one entry: each step sees the state after those before it. */
    private static final class Progress {
        private final Context context;
        private final Acts<AgreementEvent> acts;
        private Standing state;

        Progress(Standing state, Context context) {
            this.state = state;
            this.context = context;
            this.acts = Acts.in(context);
        }

        void record(AgreementEvent event) {
            acts.event(event);
            state = event.evolve(state);
        }

        private void pay(Identity account, long lock, Identity receiver, Amount amount, NetworkFee fee) {
            if (!amount.isZero()) {
                List<Payment> payments = List.of(new Payment(receiver.address(), amount));
                acts.send(
                        context.accountOf(account.address()),
                        new AccountCommand.Pay(lock, fee.withhold(payments, context.genesis())));
            }
        }

        private void release(Identity account, long lock) {
            acts.send(context.accountOf(account.address()), new AccountCommand.Release(lock, 0));
        }

        /** AGREE-04: at the end of a period keepers are asked; at the end of that those who were silent are charged. */
        void due() {
            if (state.beacon().isPresent()) {
                silent();
                nextPeriod();
            } else if (state.keepers().isEmpty() || context.timestampMillis() >= state.lastCallMillis()) {
                nextPeriod();
            } else {
                record(new AgreementEvent.Awaiting(state.lastCallMillis()));
                acts.send(
                        ProcessId.committee(context.genesis().networkId()),
                        new CommitteeCommand.Await(new AgreementCommand.Challenge(state.period())));
            }
        }

        /** AGREE-07. */
        private void silent() {
            boolean outage = state.looksLikeOutage();
            for (Map.Entry<Integer, Keeper> entry : state.keepers().entrySet()) {
                Keeper keeper = entry.getValue();
                if (keeper.shown()) {
                    continue;
                }
                Amount charge = outage ? Amount.ZERO : state.silenceFine(keeper.bond());
                record(new AgreementEvent.Charged(entry.getKey(), charge));
                pay(keeper.identity(), keeper.lock(), context.genesis().treasury(), charge, NetworkFee.NONE);
                if (keeper.silences() + 1 >= state.law().get(Parameter.AUDIT_SILENCES)) {
                    free(entry.getKey());
                }
            }
        }

        void free(int place) {
            Keeper keeper = state.keepers().get(place);
            record(new AgreementEvent.Freed(place));
            if (keeper != null) {
                release(keeper.identity(), keeper.lock());
            }
        }

        /** AGREE-08: it began when the last one was over, so that nobody makes the agreement outlast its money by answering late. */
        void nextPeriod() {
            if (!state.ending() && state.period() + 1 < state.terms().periods()) {
                record(new AgreementEvent.PeriodBegun(
                        state.endMillis() + state.terms().periodMillis()));
                return;
            }
            end();
        }

        /** AGREE-10: outages have carried the agreement beyond the expiry of a lock, and it was withdrawn. */
        void lost(ProcessId account, long lock) {
            if (account.equals(context.accountOf(state.payer().address())) && lock == state.lock()) {
                end();
                return;
            }
            state.keepers().forEach((place, keeper) -> {
                if (account.equals(context.accountOf(keeper.identity().address())) && lock == keeper.lock()) {
                    record(new AgreementEvent.Freed(place));
                }
            });
        }

        private void end() {
            state.keepers().values().forEach(keeper -> release(keeper.identity(), keeper.lock()));
            release(state.payer(), state.lock());
            record(new AgreementEvent.Ended());
        }

        Decision.Accepted<AgreementEvent> accepted() {
            return (Decision.Accepted<AgreementEvent>) acts.accept();
        }
    }

    private record Answer(AgreementState state, Context context)
            implements AgreementCommand.Visitor<Decision<AgreementEvent>> {
        private Standing standing() {
            return state.standing().orElseThrow();
        }

        private Progress progress() {
            return new Progress(standing(), context);
        }

        @Override
        public Decision<AgreementEvent> on(AgreementCommand.Found command) {
            Optional<Backing> locked = command.backing();
            if (state.standing().isPresent()) {
                return Decision.refuse(Code.ALREADY_DONE, "it was founded", "found another one");
            }
            if (locked.isEmpty()
                    || !context.sentBy(context.accountOf(locked.get().owner()))) {
                return notAnAccount();
            }
            Optional<Refusal> unfit = command.unfit(locked.get(), context);
            if (unfit.isPresent()) {
                return new Decision.Refused<>(unfit.get());
            }
            return Acts.<AgreementEvent>in(context)
                    .event(new AgreementEvent.Founded(
                            command.owner(),
                            command.terms(),
                            context.law(),
                            locked.get().lock(),
                            context.timestampMillis() + command.terms().periodMillis()))
                    .accept();
        }

        private Decision<AgreementEvent> notAnAccount() {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, context.origin() + " is not the account that locked it", "lock it in yours");
        }

        private Decision<AgreementEvent> over() {
            return Decision.refuse(Code.ALREADY_DONE, "the agreement is over", "found or take another one");
        }

        /** AGREE-02. */
        @Override
        public Decision<AgreementEvent> on(AgreementCommand.Take command) {
            Optional<Backing> locked = command.backing();
            if (locked.isEmpty()
                    || !context.sentBy(context.accountOf(locked.get().owner()))) {
                return notAnAccount();
            }
            if (standing().over() || standing().ending()) {
                return over();
            }
            AgreementTerms terms = standing().terms();
            Backing bond = locked.get();
            if (command.place() < 0 || command.place() >= terms.places()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "there is no place " + command.place(),
                        "take one from 0 to " + (terms.places() - 1));
            }
            if (standing().keepers().containsKey(command.place())) {
                return Decision.refuse(Code.FULL, "place " + command.place() + " is taken", "take another one");
            }
            if (!bond.asset().isAtn()
                    || !bond.purpose().equals(AgreementCommand.Take.PURPOSE)
                    || !bond.amount().covers(terms.bond())) {
                return Decision.refuse(
                        Code.STAKE_TOO_LOW,
                        bond.asset().describe(bond.amount()) + " as " + bond.purpose(),
                        "lock " + terms.bond() + " ATN as " + AgreementCommand.Take.PURPOSE);
            }
            if (bond.untilMillis()
                    < context.timestampMillis() + (terms.periods() - standing().period() + 2L) * terms.periodMillis()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the bond is locked until " + bond.untilMillis() + ", now " + context.timestampMillis(),
                        "lock it for two periods more than the agreement has");
            }
            return Acts.<AgreementEvent>in(context)
                    .event(new AgreementEvent.Taken(
                            command.place(),
                            new Identity(bond.owner()),
                            bond.lock(),
                            bond.amount(),
                            context.timestampMillis()))
                    .accept();
        }

        /** The keeper at a place, if it signed; else why not. */
        private Optional<Refusal> unlessKeeper(int place) {
            Keeper keeper = standing().keepers().get(place);
            return keeper != null && context.signedBy(keeper.identity())
                    ? Optional.empty()
                    : Optional.of(new Refusal(
                            Code.NOT_AUTHORISED,
                            context.origin() + " does not have place " + place,
                            "take a free one with a bond"));
        }

        /** AGREE-03: who was asked answers first. */
        @Override
        public Decision<AgreementEvent> on(AgreementCommand.GiveUp command) {
            Optional<Refusal> foreign = unlessKeeper(command.place());
            if (foreign.isPresent()) {
                return new Decision.Refused<>(foreign.get());
            }
            Keeper keeper = standing().keepers().get(command.place());
            if (standing().beacon().isPresent() && keeper != null && !keeper.shown()) {
                return Decision.refuse(
                        Code.WRONG_PHASE, "an audit waits for this keeper", "answer it, or wait until it is over");
            }
            Progress progress = progress();
            progress.free(command.place());
            return progress.accepted();
        }

        @Override
        public Decision<AgreementEvent> on(AgreementCommand.Challenge command) {
            Optional<Beacon> beacon = command.beacon();
            if (!context.sentByKind(Kind.COMMITTEE) || beacon.isEmpty()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, context.origin() + " makes no beacons", "wait for the committee");
            }
            if (standing().over()
                    || command.period() != standing().period()
                    || standing().beacon().isPresent()) {
                return Decision.refuse(
                        Code.WRONG_PHASE, "period " + command.period() + " is over", "nothing is left to do");
            }
            return Acts.<AgreementEvent>in(context)
                    .event(new AgreementEvent.Asked(
                            beacon.get(),
                            context.timestampMillis() + standing().terms().answerMillis()))
                    .accept();
        }

        /** AGREE-06. */
        @Override
        public Decision<AgreementEvent> on(AgreementCommand.Show command) {
            Optional<Refusal> foreign = unlessKeeper(command.place());
            if (foreign.isPresent()) {
                return new Decision.Refused<>(foreign.get());
            }
            Standing now = standing();
            Keeper keeper = now.keepers().get(command.place());
            if (now.beacon().isEmpty() || keeper == null) {
                return Decision.refuse(Code.WRONG_PHASE, "nobody is asked now", "wait for the next audit");
            }
            if (keeper.shown()) {
                return Decision.refuse(Code.ALREADY_DONE, "it was shown", "nothing is left to do");
            }
            List<Audit.Place> asked =
                    Audit.of(now.terms(), context.self().hash(), now.beacon().get(), command.place());
            if (command.samples().size() != asked.size()) {
                return wrong(command.samples().size() + " samples");
            }
            for (int i = 0; i < asked.size(); i++) {
                Audit.Place place = asked.get(i);
                KeptBlob blob = now.terms().blobs().get(place.blob());
                if (!command.samples()
                        .get(i)
                        .shows(blob, command.place(), now.terms().places(), place.chunk())) {
                    return wrong("sample " + i + " is not chunk " + place.chunk() + " of blob " + place.blob());
                }
            }
            Progress progress = progress();
            Amount earned = now.earned(keeper);
            NetworkFee fee = NetworkFee.of(now.law());
            progress.record(new AgreementEvent.Shown(command.place(), fee.net(earned)));
            progress.pay(now.payer(), now.lock(), keeper.identity(), earned, fee);
            if (progress.state.keepers().values().stream().allMatch(Keeper::shown)) {
                progress.nextPeriod();
            }
            return progress.accepted();
        }

        private static Decision<AgreementEvent> wrong(String what) {
            return Decision.refuse(
                    Code.COMMITMENT_MISMATCH, what, "show what the audit's beacon draws, with its paths");
        }

        @Override
        public Decision<AgreementEvent> on(AgreementCommand.End command) {
            if (!context.sentFor(standing().payer().address())) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, context.origin() + " does not pay for it", "let the payer end it");
            }
            return standing().over() || standing().ending()
                    ? over()
                    : Acts.<AgreementEvent>in(context)
                            .event(new AgreementEvent.Ending())
                            .accept();
        }
    }
}
