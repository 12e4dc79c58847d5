package computer.autonet.protocol.committee;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.crypto.Vrf;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Decides for the committee: who belongs to it, and when its outputs make a beacon. */
public final class CommitteeRules implements Rules<CommitteeState, CommitteeCommand, CommitteeEvent> {
    /** COMM-10: all of them are told by one entry. */
    static final int MAX_WAITING = 1_000;

    /** COMM-03: from the enrolment to the first epoch in which a member counts. */
    static final int LOOK_BACK = 2;

    @Override
    public Kind kind() {
        return Kind.COMMITTEE;
    }

    @Override
    public CommitteeState initial(ProcessId id, Genesis genesis) {
        return new CommitteeState(
                Tables.empty(),
                Beacon.origin(genesis.networkId()),
                Tables.empty(),
                Optional.empty(),
                Certification.NONE,
                Optional.empty());
    }

    @Override
    public Decision<CommitteeEvent> decide(CommitteeState state, CommitteeCommand command, Context context) {
        // COMM-01: every id of this kind exists implicitly, and only one is the network's.
        ProcessId one = ProcessId.committee(context.genesis().networkId());
        if (!context.self().equals(one)) {
            return Decision.refuse(
                    Code.NO_SUCH_PROCESS, context.self() + " is no committee", "send to the network's, " + one);
        }
        return command.accept(new Answer(state, context));
    }

    @Override
    public Decision.Accepted<CommitteeEvent> onDeadline(CommitteeState state, Context context) {
        var progress = new CommitteeTransition(state, context);
        progress.deadlines();
        return progress.accepted();
    }

    /** COMM-12. */
    @Override
    public Decision.Accepted<CommitteeEvent> onDone(
            CommitteeState state, Command ours, List<Event> events, Context context) {
        var progress = new CommitteeTransition(state, context);
        if (ours instanceof AccountCommand.Divide payout) {
            progress.record(new CommitteeEvent.PaidOut(PayPeriod.checkpointPay(payout, events)));
        }
        return progress.accepted();
    }

    @Override
    public CommitteeState evolve(CommitteeState state, CommitteeEvent event) {
        return event.evolve(state);
    }

    @Override
    public OptionalLong deadlineMillis(CommitteeState state) {
        return LongStream.concat(
                        state.collection().stream().mapToLong(CommitteeState.Collection::deadlineMillis),
                        state.certification().open().stream().mapToLong(Candidate::deadlineMillis))
                .min();
    }

    @Override
    public CommitteeState extended(CommitteeState state, long byMillis) {
        CommitteeState later = state.collection()
                .map(open -> state.with(open.until(open.deadlineMillis() + byMillis, open.late())))
                .orElse(state);
        Certification certificates = later.certification();
        return certificates
                .open()
                .map(open -> later.with(certificates.with(open.until(open.deadlineMillis() + byMillis))))
                .orElse(later);
    }

    private record Answer(CommitteeState state, Context context)
            implements CommitteeCommand.Visitor<Decision<CommitteeEvent>> {
        /** COMM-03: the first epoch in which somebody who comes now counts. */
        private long begins() {
            long epoch = state.epoch();
            List<Identity> electorate = state.electorate();
            boolean young = state.collection().isEmpty()
                    && (electorate.size() < context.law().get(Parameter.BEACON_MEMBERS)
                            || electorate.stream()
                                    .allMatch(who ->
                                            Tables.at(state.members(), who).fromEpoch() == epoch));
            return young ? epoch : epoch + LOOK_BACK;
        }

        /** COMM-14. A validator that resumes keeps its first epoch, or restarts would let newcomers skip their wait. */
        private long returns(Member member) {
            long begins = begins();
            if (begins == state.epoch() || !state.isRestarting(context.signer(), context.law())) {
                return begins;
            }
            return state.collection().isPresent() ? state.nextUnseenEpoch() : member.fromEpoch();
        }

        private Decision<CommitteeEvent> notAMember() {
            return Decision.refuse(
                    Code.NOT_A_MEMBER,
                    context.signer().brief() + " is not on the committee",
                    "enrol with a stake (committee join)");
        }

        /** COMM-02. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Enrol command) {
            Optional<Backing> told = command.backing();
            if (told.isEmpty() || !context.sentBy(context.accountOf(told.get().owner()))) {
                return notStaked();
            }
            Backing stake = told.get();
            Optional<Refusal> unfit = command.unfit(stake, context);
            if (unfit.isPresent()) {
                return new Decision.Refused<>(unfit.get());
            }
            var who = new Identity(stake.owner());
            Hash owner = stake.root();
            if (state.members().containsKey(who)
                    || state.members().values().stream()
                            .anyMatch(member -> member.owner().equals(owner))) {
                return Decision.refuse(
                        Code.ALREADY_JOINED,
                        new Identity(owner).brief() + " has a seat on the committee",
                        "an owner has one seat; to change it, leave first");
            }
            long free = context.timestampMillis()
                    + context.genesis().scaledMillis(context.law().get(Parameter.COMMITTEE_LOCK));
            if (stake.untilMillis() < free) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the stake is locked until " + stake.untilMillis() + ", now " + context.timestampMillis(),
                        "lock it until " + free + " or later");
            }
            if (state.members().size() >= context.law().get(Parameter.COMMITTEE_MEMBERS)) {
                return Decision.refuse(
                        Code.FULL, "the committee has " + state.members().size() + " members", "wait until one leaves");
            }
            var progress = new CommitteeTransition(state, context);
            progress.record(new CommitteeEvent.Enrolled(
                    who,
                    new Member(
                            owner,
                            Tables.at(stake.keys(), KeyUse.VRF),
                            Tables.at(stake.keys(), KeyUse.CHAIN),
                            stake.lock(),
                            stake.amount(),
                            free,
                            stake.untilMillis(),
                            begins(),
                            Member.NEVER,
                            false)));
            progress.openIfDue();
            return progress.accepted();
        }

        /** COMM-04. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Leave command) {
            Member member = state.members().get(context.signer());
            if (member == null) {
                return notAMember();
            }
            if (member.leaving()) {
                return Decision.refuse(
                        Code.ALREADY_DONE, "it is leaving", "the stake is released when it owes nothing more");
            }
            var progress = new CommitteeTransition(state, context);
            progress.leave(context.signer());
            return progress.accepted();
        }

        /** COMM-04: what an epoch has asked for is still owed. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Attend command) {
            Member member = state.members().get(context.signer());
            if (member == null) {
                return notAMember();
            }
            if (member.leaving() || member.present() == command.present()) {
                return Decision.refuse(
                        Code.ALREADY_DONE,
                        "it is " + (member.leaving() ? "leaving" : member.present() ? "present" : "away"),
                        "nothing is left to do");
            }
            long epoch = state.epoch();
            var progress = new CommitteeTransition(state, context);
            if (command.present()) {
                long from = member.countsIn(epoch) ? member.fromEpoch() : returns(member);
                progress.record(new CommitteeEvent.Attending(context.signer(), from, Member.NEVER));
                progress.openIfDue();
            } else {
                long to = state.collection().isPresent() ? epoch + 1 : epoch;
                progress.record(new CommitteeEvent.Attending(context.signer(), member.fromEpoch(), to));
            }
            return progress.accepted();
        }

        /** COMM-06. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.HandIn command) {
            Identity who = context.signer();
            Member member = state.members().get(who);
            if (member == null) {
                return notAMember();
            }
            long epoch = state.epoch();
            if (state.collection().isEmpty() || command.epoch() != epoch || !member.countsIn(epoch)) {
                return Decision.refuse(
                        Code.WRONG_PHASE,
                        "epoch " + epoch + " " + (state.collection().isPresent() ? "collects" : "does not collect yet")
                                + ", and " + who.brief() + " counts from epoch " + member.fromEpoch()
                                + (member.present() ? "" : " to " + (member.toEpoch() - 1)),
                        "watch the committee, and hand in when your epoch collects");
            }
            if (state.collection().get().outputs().containsKey(who)) {
                return Decision.refuse(Code.ALREADY_DONE, who.brief() + " has handed in", "nothing is left to do");
            }
            Optional<Bytes> output = Vrf.output(
                    member.key(), state.beacon().nextInput(context.genesis().networkId()), command.proof());
            if (output.isEmpty()) {
                return Decision.refuse(
                        Code.BAD_SIGNATURE,
                        "the proof is not that of key " + member.key().toHex() + " for epoch " + epoch,
                        "prove with the key that was registered when you enrolled");
            }
            var progress = new CommitteeTransition(state, context);
            progress.record(
                    new CommitteeEvent.HandedIn(who, Hash.digest(output.get().toArray())));
            progress.closeIfComplete();
            return progress.accepted();
        }

        /** COMM-05. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Await command) {
            if (!(context.origin() instanceof Origin.Process) || !(command.answer() instanceof Seeded)) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "the answer cannot bring a beacon",
                        "ask with a command that docs/spec lists as bringing one");
            }
            return await(context.sender(), command.answer());
        }

        private Decision<CommitteeEvent> await(ProcessId process, Command answer) {
            if (state.waiting().size() >= MAX_WAITING && !state.waiting().containsKey(process)) {
                return Decision.refuse(
                        Code.FULL, state.waiting().size() + " processes wait for a beacon", "ask again later");
            }
            boolean known =
                    state.collection().filter(open -> !open.outputs().isEmpty()).isPresent();
            var progress = new CommitteeTransition(state, context);
            progress.record(new CommitteeEvent.Awaited(process, state.epoch() + (known ? 1 : 0), answer));
            progress.openIfDue();
            return progress.accepted();
        }

        /** COMM-11: a second stake would take the beacon of the first. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Settle command) {
            Optional<Backing> stake = command.backing();
            if (stake.isEmpty() || !context.sentBy(context.accountOf(stake.get().owner()))) {
                return notStaked();
            }
            return state.waiting().containsKey(context.sender())
                    ? Decision.refuse(
                            Code.ALREADY_DONE,
                            "the account waits for a beacon",
                            "lock more when the first lock has one")
                    : await(context.sender(), command);
        }

        private Decision<CommitteeEvent> notStaked() {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not the account that locked a stake",
                    "lock one in yours");
        }

        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Propose command) {
            return new CertificateActs(state, context).propose(command);
        }

        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Approve command) {
            return new CertificateActs(state, context).approve(command);
        }

        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Reject command) {
            return new CertificateActs(state, context).reject(command);
        }

        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.Sign command) {
            return new CertificateActs(state, context).sign(command);
        }

        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.MarkTime command) {
            return new CertificateActs(state, context).markTime();
        }

        /** FEE-03. */
        @Override
        public Decision<CommitteeEvent> on(CommitteeCommand.AnnounceFees command) {
            if (!context.sentBy(context.accountOf(context.self().hash()))) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, context.origin() + " does not collect the fees", "nothing is left to do");
            }
            var progress = new CommitteeTransition(state, context);
            progress.record(new CommitteeEvent.FeesAnnounced());
            return progress.accepted();
        }
    }
}
