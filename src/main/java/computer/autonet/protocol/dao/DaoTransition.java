package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Majority;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.proposal.ProposalCommand;
import java.util.List;
import java.util.Optional;

/** Builds one state transition of an organisation. Each step sees the effects of the earlier ones. */
final class DaoTransition {

    private final Context context;
    private final Acts<DaoEvent> acts;
    private DaoState.Founded state;

    DaoTransition(DaoState.Founded state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    /** DAO-01: what was locked for it is its treasury's. */
    static Decision<DaoEvent> found(DaoCommand.Found command, Context context) {
        Optional<Issue> issue = Optional.of(Issue.of(context.self(), command.issue()))
                .filter(own -> !own.amount().isZero());
        Acts<DaoEvent> acts = Acts.<DaoEvent>in(context)
                .event(new DaoEvent.Begun(
                        command.owner(),
                        command.name(),
                        command.purpose(),
                        issue,
                        command.charter(),
                        command.members()));
        issue.ifPresent(own -> acts.send(
                context.accountOf(context.self().hash()), new AccountCommand.Issue(own.asset(), own.amount())));
        command.backing().ifPresent(fund -> {
            var payment = new Payment(context.self().hash(), fund.amount());
            acts.send(context.sender(), new AccountCommand.Pay(fund.lock(), List.of(payment)));
            acts.send(context.sender(), new AccountCommand.Release(fund.lock(), 0));
        });
        // DAO-10
        if (command.charter().electorate() instanceof Electorate.Members members) {
            members.organisations().forEach(each -> acts.ask(each, new DaoCommand.Name()));
        }
        return acts.accept();
    }

    /** DAO-10. */
    void assemble() {
        record(new DaoEvent.Asked(context.timestampMillis()));
        ((Electorate.Members) state.charter().electorate())
                .organisations()
                .forEach(each -> acts.ask(each, new DaoCommand.Name()));
    }

    /** Whether members of another organisation vote here; it may have left the charter since it was asked. */
    private boolean counts(ProcessId organisation) {
        return state.charter().electorate() instanceof Electorate.Members members
                && members.organisations().contains(organisation);
    }

    /**
     * An organisation that does not say who its members are has those that were listed, or none: it does not stop the others.
     *
     * @param digest of its members; absent: it does not say
     */
    void assembled(ProcessId organisation, Optional<Hash> digest) {
        if (counts(organisation)) {
            record(new DaoEvent.Assembled(organisation, digest, context.timestampMillis()));
        }
    }

    DaoState.Founded state() {
        return state;
    }

    Acts<DaoEvent> acts() {
        return acts;
    }

    void record(DaoEvent event) {
        acts.event(event);
        state = event.evolve(state);
    }

    Decision.Accepted<DaoEvent> accepted() {
        favour();
        return (Decision.Accepted<DaoEvent>) acts.accept();
    }

    // What members approve (DAO-09)

    /** Whatever has happened, that leads from now on which has most approval, and of equals that which led before. */
    private void favour() {
        if (!(state.charter().procedure() instanceof Procedure.Approval rule)) {
            return;
        }
        Standing standing = state.standing();
        boolean stays = standing.leading() != 0 && (isPast(standing.leading()) || canLead(standing.leading(), rule));
        long leading = standing.most(stays ? standing.leading() : 0, number -> number == 0 || canLead(number, rule));
        if (leading != standing.leading()) {
            record(new DaoEvent.Favoured(leading, context.timestampMillis()));
        }
    }

    private boolean isPast(long number) {
        return Tables.at(state.proposals(), number).stage() != Tabled.Stage.STANDING;
    }

    private boolean canLead(long number, Procedure.Approval rule) {
        return !isPast(number)
                && rule.adopts(new Count(1, state.standing().of(number), Amount.ZERO, Amount.ZERO), state.weight())
                && canRatify(number);
    }

    /** CONST-09: for as long as it leads. Otherwise votes that are borrowed for the moment of its effect would decide it. */
    private boolean canRatify(long number) {
        return measures(number, 1)
                .constitution()
                .flatMap(wanted -> ratify(number, wanted, approving(number)).tooFew(context))
                .isEmpty();
    }

    private Majority approving(long number) {
        return new Majority(state.standing().of(number), state.weight());
    }

    /** It had most approval and came to nothing: members begin anew. */
    private void disfavour(long number) {
        if (state.standing().leading() == number) {
            record(new DaoEvent.Favoured(0, context.timestampMillis()));
        }
    }

    /** Takes the measures of what has led for long enough. */
    void enact() {
        favour();
        if (state.effectiveMillis().orElse(Long.MAX_VALUE) <= context.timestampMillis()) {
            long number = state.standing().leading();
            record(new DaoEvent.Concluded(number, 1, approving(number)));
            advance();
        }
    }

    void conclude(DaoCommand.Conclude command) {
        long number = command.number();
        Tabled tabled = Tables.at(state.proposals(), number);
        record(new DaoEvent.Concluded(number, command.adopted(), command.majority()));
        if (tabled.stage() == Tabled.Stage.STANDING) {
            acts.send(tabled.proposal(), new ProposalCommand.Settle("too few members have approved it", Amount.ZERO));
            disfavour(number);
        }
        advance();
    }

    private ProcessId treasury() {
        return context.accountOf(context.self().hash());
    }

    /** DAO-03: a member has back what it locked when no vote rests on it any more. */
    void release(Identity member, Voter voter) {
        voter.pledge()
                .ifPresent(pledge -> acts.send(
                        context.accountOf(member.address()),
                        new AccountCommand.Release(pledge.lock(), state.boundMillis())));
    }

    // Measures (DAO-08)

    /** Takes the measures of the next that waits, unless others are being taken. */
    void advance() {
        while (state.execution().isEmpty() && !state.adopted().isEmpty()) {
            long number = state.adopted().firstKey();
            begin(number, Tables.at(state.adopted(), number));
        }
    }

    private Measures measures(long number, int alternative) {
        return new Measures(
                Tables.at(state.proposals(), number)
                        .alternatives()
                        .get(alternative - 1)
                        .measures(),
                state,
                context.timestampMillis());
    }

    private void begin(long number, int alternative) {
        Measures measures = measures(number, alternative);
        Optional<String> unfit = context.law().rulesVersion()
                        != Tables.at(state.proposals(), number).rulesVersion()
                ? Optional.of("the network's rules have changed since this was proposed")
                : measures.unfit().map(Refusal::detail);
        if (unfit.isPresent()) {
            end(number, unfit.get());
            return;
        }
        if (measures.instruction().isPresent()) {
            // DAO-11: a program that is kept busy keeps no other decision from its effect.
            record(new DaoEvent.Instructed(number));
            Measure.Instruct instruct = measures.instruction().get();
            acts.ask(instruct.program(), instruct.message(number));
            return;
        }
        record(new DaoEvent.Executing(new Execution(number, alternative, List.of())));
        if (measures.lock().isPresent()) {
            entrust(measures.lock().get());
            return;
        }
        if (measures.payment().isEmpty()) {
            askConstitution();
            return;
        }
        Measure.Pay pay = measures.payment().get();
        acts.ask(
                treasury(),
                new AccountCommand.Lock(
                        context.self(), "payment", pay.asset(), Measures.sum(pay), Long.MAX_VALUE, Optional.empty()));
    }

    /** DAO-14: the treasury creates a project, and the organisation itself commands one. Both answer before the proposal ends. */
    private void entrust(AccountCommand.Lock lock) {
        Optional<Command> act = ProjectMeasures.act(lock, context.law());
        if (act.isEmpty()) {
            acts.ask(treasury(), lock);
        } else if (act.get() instanceof ProjectCommand.Found found) {
            acts.ask(treasury(), new AccountCommand.Create(found, lock.amount(), lock.asset()));
        } else {
            acts.ask(lock.holder(), act.get());
        }
    }

    void created(AccountCommand.Create order, ProcessId project) {
        state.execution().ifPresent(now -> {
            record(new DaoEvent.Spent(order.asset(), order.amount(), context.timestampMillis()));
            end(now.number(), "", Optional.of(project));
        });
    }

    void reserved(long lock) {
        state.execution().ifPresent(now -> {
            Optional<AccountCommand.Lock> entrusted =
                    measures(now.number(), now.alternative()).lock();
            if (entrusted.isPresent()) {
                record(new DaoEvent.Spent(
                        entrusted.get().asset(), entrusted.get().amount(), context.timestampMillis()));
                finish();
            } else {
                record(new DaoEvent.Executing(new Execution(now.number(), now.alternative(), List.of(lock))));
                askConstitution();
            }
        });
    }

    private void askConstitution() {
        Execution now = state.execution().orElseThrow();
        Measures measures = measures(now.number(), now.alternative());
        Optional<ConstitutionCommand> asked = measures.law()
                .<ConstitutionCommand>map(law -> new ConstitutionCommand.Enact(law.changes()))
                .or(() -> measures.constitution()
                        .map(wanted -> ratify(
                                now.number(),
                                wanted,
                                Tables.at(state.proposals(), now.number()).majority())));
        if (asked.isPresent()) {
            acts.ask(context.owned(Kind.CONSTITUTION, context.genesis().networkId()), asked.get());
        } else {
            finish();
        }
    }

    /** CONST-09: only locked ATN counts there. */
    private ConstitutionCommand.Ratify ratify(long number, Measure.Ratify wanted, Majority majority) {
        boolean atn = state.charter().electorate() instanceof Electorate.Stakers stakers
                && stakers.deposit().asset().isAtn();
        return new ConstitutionCommand.Ratify(
                wanted.title(),
                wanted.text(),
                wanted.changes(),
                wanted.governor(),
                wanted.court(),
                atn ? majority : Majority.NONE,
                Tables.at(state.proposals(), number).openedMillis());
    }

    /** Nothing can go wrong any more: the money is locked, and the law is changed. */
    void finish() {
        Optional<Execution> now = state.execution();
        if (now.isEmpty()) {
            return;
        }
        Measures measures = measures(now.get().number(), now.get().alternative());
        now.get().locks().forEach(lock -> {
            Measure.Pay pay = measures.payment().orElseThrow();
            record(new DaoEvent.Spent(pay.asset(), Measures.sum(pay), context.timestampMillis()));
            acts.send(treasury(), new AccountCommand.Pay(lock, pay.payments()));
            acts.send(treasury(), new AccountCommand.Release(lock, 0));
        });
        measures.all().forEach(this::take);
        end(now.get().number(), "");
    }

    private void take(Measure measure) {
        if (measure instanceof Measure.Admit admit) {
            admit(admit.member());
        } else if (measure instanceof Measure.Expel expel) {
            record(new DaoEvent.Left(expel.member()));
        } else if (measure instanceof Measure.Replace replace) {
            record(new DaoEvent.Left(replace.member()));
            admit(replace.by());
        } else if (measure instanceof Measure.Amend amend) {
            record(new DaoEvent.Amended(amend.charter()));
            if (amend.charter().electorate() instanceof Electorate.Members) {
                assemble();
            }
        }
    }

    private void admit(Identity member) {
        record(new DaoEvent.Joined(
                member, new Voter(state.charter().electorate().weight(Amount.ZERO), Optional.empty(), Tables.empty())));
    }

    /** None of the measures takes effect. */
    void fail(String problem) {
        state.execution().ifPresent(now -> {
            now.locks().forEach(lock -> acts.send(treasury(), new AccountCommand.Release(lock, 0)));
            end(now.number(), problem);
        });
    }

    /** DAO-08. */
    void end(long number, String problem) {
        end(number, problem, Optional.empty());
    }

    private void end(long number, String problem, Optional<ProcessId> created) {
        ProcessId proposal = Tables.at(state.proposals(), number).proposal();
        record(new DaoEvent.Executed(number, problem));
        acts.send(proposal, new ProposalCommand.Settle(problem, state.standing().of(number), created));
        if (!problem.isEmpty()) {
            disfavour(number);
        }
    }
}
