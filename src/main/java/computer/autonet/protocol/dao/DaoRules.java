package computer.autonet.protocol.dao;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.project.ProjectCommand;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides for organisations: who is a member, what is put to the vote, and what follows when members have decided. */
public final class DaoRules implements Rules<DaoState, DaoCommand, DaoEvent> {
    public static final Kind KIND = Kind.DAO;

    /** Bounds that keep the state of one process small. */
    static final int MAX_NAME = 100;

    static final int MAX_TEXT = 10_000;

    /** DAO-02: members who are named one by one. */
    static final int MAX_NAMED = 1_000;

    /** DAO-06: proposals that members can decide about at a time. */
    public static final int MAX_OPEN = 1_000;

    /** DAO-13: keys that are linked to an Auto ID. */
    static final int MAX_LINKS = 10_000;

    /** DAO-09: proposals that one member approves at a time. */
    static final int MAX_APPROVED = 5;

    /** DAO-10: how old at most the members of other organisations are when something is proposed to them. */
    static final long ASSEMBLED_MILLIS = Duration.ofHours(1).toMillis();

    /** DAO-10: how long before others can be asked again for their members. */
    static final long ASK_AGAIN_MILLIS = Duration.ofMinutes(1).toMillis();

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public DaoState initial(ProcessId id, Genesis genesis) {
        return new DaoState.Unfounded();
    }

    @Override
    public boolean exists(DaoState state) {
        return state instanceof DaoState.Founded;
    }

    /** DAO-01: why nobody can found this. */
    static Optional<Refusal> unfit(DaoCommand.Found founding) {
        Optional<Refusal> charter = founding.charter().unfit();
        if (charter.isPresent()) {
            return charter;
        }
        if (founding.name().isBlank()
                || founding.name().length() > MAX_NAME
                || founding.purpose().length() > MAX_TEXT) {
            return refuse(
                    "a name of " + founding.name().length() + " characters, a purpose of "
                            + founding.purpose().length(),
                    "name it with 1 to " + MAX_NAME + " characters, and say what it is for in at most " + MAX_TEXT);
        }
        if (founding.issue().units().bitLength() > Genesis.MAX_ISSUED_BITS) {
            return refuse(
                    founding.issue().units() + " units of an asset", "issue less than 2^" + Genesis.MAX_ISSUED_BITS);
        }
        List<Identity> members = founding.members();
        if (!(founding.charter().electorate() instanceof Electorate.Named)) {
            return members.isEmpty()
                    ? Optional.empty()
                    : refuse(members.size() + " members are named", "name none: by this charter members enter later");
        }
        if (members.isEmpty() || members.size() > MAX_NAMED || new HashSet<>(members).size() != members.size()) {
            return refuse(
                    members.size() + " members, of whom " + new HashSet<>(members).size() + " differ",
                    "name 1 to " + MAX_NAMED + " members, each once");
        }
        return enough(founding.charter().procedure(), members.size());
    }

    /** DAO-04: why so few members could not decide anything any more. */
    static Optional<Refusal> enough(Procedure procedure, int members) {
        return procedure instanceof Procedure.Signatures signatures && members < signatures.needed()
                ? refuse(
                        members + " members, and " + signatures.needed() + " signatures are needed",
                        "have more members, or fewer signatures")
                : Optional.empty();
    }

    static Optional<Refusal> refuse(String detail, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, detail, remedy));
    }

    @Override
    public Decision<DaoEvent> decide(DaoState state, DaoCommand command, Context context) {
        if (state instanceof DaoState.Founded founded) {
            return command.accept(new DaoHandler(founded, context));
        }
        if (!(command instanceof DaoCommand.Found found)) {
            return Decision.refuse(Code.WRONG_PHASE, "the organisation is not founded", "found it first");
        }
        if (!context.sentBy(context.accountOf(found.owner().address()))) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.origin() + " is not the account of " + found.owner().brief(),
                    "found it from its founder's own account");
        }
        Optional<Refusal> unfit = unfit(found);
        return unfit.isPresent() ? new Decision.Refused<>(unfit.get()) : DaoTransition.found(found, context);
    }

    @Override
    public DaoState evolve(DaoState state, DaoEvent event) {
        return event instanceof DaoEvent.Begun begun ? begun.begun() : event.evolve((DaoState.Founded) state);
    }

    /** DAO-03, DAO-09: when a member could have back what it has locked, or what most members approve takes effect. */
    @Override
    public OptionalLong deadlineMillis(DaoState state) {
        if (!(state instanceof DaoState.Founded founded)) {
            return OptionalLong.empty();
        }
        long lapse = founded.ends().isEmpty()
                ? Long.MAX_VALUE
                : founded.ends().firstKey().millis();
        long first = Math.min(lapse, founded.effectiveMillis().orElse(Long.MAX_VALUE));
        return first == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(first);
    }

    /** Locks end when they end, whoever was away. */
    @Override
    public boolean keepsSchedule(DaoState state) {
        return true;
    }

    @Override
    public Decision.Accepted<DaoEvent> onDeadline(DaoState state, Context context) {
        var conduct = new DaoTransition((DaoState.Founded) state, context);
        if (conduct.state().withoutLapsed(context.timestampMillis()) != state) {
            conduct.record(new DaoEvent.Lapsed(context.timestampMillis()));
        }
        conduct.enact();
        return conduct.accepted();
    }

    /** DAO-08: the treasury has locked what is to be paid, or the constitution has changed the law. */
    @Override
    public Decision.Accepted<DaoEvent> onDone(DaoState state, Command ours, List<Event> events, Context context) {
        var conduct = new DaoTransition((DaoState.Founded) state, context);
        if (ours instanceof AccountCommand.Lock) {
            events.stream()
                    .filter(AccountEvent.Locked.class::isInstance)
                    .map(AccountEvent.Locked.class::cast)
                    .forEach(locked -> conduct.reserved(locked.lock()));
        } else if (ours instanceof AccountCommand.Create order) {
            events.stream()
                    .filter(AccountEvent.Created.class::isInstance)
                    .map(AccountEvent.Created.class::cast)
                    .forEach(created -> conduct.created(order, created.process()));
        } else if (ours instanceof ConstitutionCommand || ours instanceof ProjectCommand) {
            conduct.finish();
        } else if (ours instanceof DaoCommand.Name) {
            events.stream()
                    .filter(DaoEvent.Named.class::isInstance)
                    .map(DaoEvent.Named.class::cast)
                    .forEach(named -> conduct.assembled(context.sender(), Optional.of(named.digest())));
        } else if (ours instanceof ProgramRequest.Deliver message) {
            conduct.end(Measure.Instruct.number(message), "");
        }
        conduct.advance();
        return conduct.accepted();
    }

    @Override
    public Decision.Accepted<DaoEvent> onBounce(DaoState state, Command ours, Refusal refusal, Context context) {
        var conduct = new DaoTransition((DaoState.Founded) state, context);
        if (ours instanceof AccountCommand.Lock
                || ours instanceof ConstitutionCommand
                || ours instanceof AccountCommand.Create
                || ours instanceof ProjectCommand) {
            conduct.fail(refusal.detail());
            conduct.advance();
        } else if (ours instanceof DaoCommand.Name) {
            conduct.assembled(context.sender(), Optional.empty());
        } else if (ours instanceof ProgramRequest.Deliver message) {
            conduct.end(Measure.Instruct.number(message), refusal.detail());
        } else if (ours instanceof AutoidCommand.Watch watch) {
            new IdLinkHandler(conduct, context).bounced(watch.member());
        }
        return conduct.accepted();
    }

    /** What follows from measures of one alternative, or why it could not. */
    static Optional<Refusal> unfit(List<Alternative> alternatives, DaoState.Founded state, long nowMillis) {
        return alternatives.stream()
                .flatMap(alternative -> new Measures(alternative.measures(), state, nowMillis).unfit().stream())
                .findFirst();
    }
}
