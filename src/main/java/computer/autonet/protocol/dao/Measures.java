package computer.autonet.protocol.dao;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.DistinctEntries;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.program.ProgramRules;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The measures of one alternative, as one organisation would take them at one time (DAO-07). */
record Measures(List<Measure> all, DaoState.Founded state, long nowMillis) {
    /** One message carries them all. */
    static final int MAX_MEASURES = 20;

    static final int MAX_PAYMENTS = 100;

    private <M extends Measure> List<M> of(Class<M> type) {
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    Optional<Measure.Pay> payment() {
        return of(Measure.Pay.class).stream().findFirst();
    }

    Optional<Measure.ChangeLaw> law() {
        return of(Measure.ChangeLaw.class).stream().findFirst();
    }

    Optional<Measure.Ratify> constitution() {
        return of(Measure.Ratify.class).stream().findFirst();
    }

    Optional<AccountCommand.Lock> lock() {
        return of(Measure.Entrust.class).stream().findFirst().map(Measure.Entrust::lock);
    }

    Optional<Measure.Instruct> instruction() {
        return of(Measure.Instruct.class).stream().findFirst();
    }

    static Amount sum(Measure.Pay pay) {
        BigInteger sum = pay.payments().stream()
                .map(payment -> payment.amount().units())
                .reduce(BigInteger.ZERO, BigInteger::add);
        return new Amount(sum.min(BigInteger.ONE.shiftLeft(Amount.MAX_BITS).subtract(BigInteger.ONE)));
    }

    /** Why they could not all take effect now. */
    Optional<Refusal> unfit() {
        if (all.size() > MAX_MEASURES
                || of(Measure.Pay.class).size() > 1
                || of(Measure.ChangeLaw.class).size() + of(Measure.Ratify.class).size() > 1
                || of(Measure.Amend.class).size() > 1) {
            return DaoRules.refuse(
                    all.size() + " measures",
                    "propose at most " + MAX_MEASURES + ", with one payment, one change of the law and one charter");
        }
        return payment()
                .flatMap(this::unfit)
                .or(() -> lock().flatMap(this::unfit))
                .or(() -> instruction().flatMap(this::unfit))
                .or(() -> of(Measure.Amend.class).stream().findFirst().flatMap(this::unfit))
                .or(this::unfitMembers);
    }

    private Optional<Refusal> unfit(Measure.Pay pay) {
        if (pay.payments().isEmpty()
                || pay.payments().size() > MAX_PAYMENTS
                || pay.payments().stream().map(Payment::amount).anyMatch(Amount::isZero)) {
            return DaoRules.refuse(
                    pay.payments().size() + " payments", "pay 1 to " + MAX_PAYMENTS + " receivers, each above zero");
        }
        return within(pay.asset(), sum(pay));
    }

    /** What is locked for others cannot be taken back if something else fails, so it stands alone. */
    private Optional<Refusal> unfit(AccountCommand.Lock lock) {
        if (all.size() > 1) {
            return DaoRules.refuse(all.size() + " measures with a lock", "propose the lock alone");
        }
        return within(lock.asset(), lock.amount());
    }

    /** DAO-11: what a program has been told cannot be taken back, either. */
    private Optional<Refusal> unfit(Measure.Instruct instruct) {
        if (all.size() > 1) {
            return DaoRules.refuse(all.size() + " measures with a message", "propose the message alone");
        }
        return instruct.program().kind() != ProgramRules.KIND || instruct.size() > DaoRules.MAX_TEXT
                ? DaoRules.refuse(
                        "a message of " + instruct.size() + " bytes to "
                                + instruct.program().brief(),
                        "tell a program something in at most " + DaoRules.MAX_TEXT)
                : Optional.empty();
    }

    private Optional<Refusal> within(Asset asset, Amount sum) {
        Amount left = state.left(asset, nowMillis);
        return left.covers(sum)
                ? Optional.empty()
                : DaoRules.refuse(
                        "this takes " + asset.describe(sum) + ", and the charter leaves " + asset.describe(left)
                                + " for this period",
                        "take less, wait for the next period, or change the charter first");
    }

    private Optional<Refusal> unfit(Measure.Amend amend) {
        return amend.charter()
                .unfit()
                .or(() -> state.charter().canBecome(amend.charter())
                        ? Optional.empty()
                        : DaoRules.refuse(
                                "the charter would have other members", "found another organisation for other members"))
                .or(() -> state.charter().electorate() instanceof Electorate.Named
                        ? DaoRules.enough(
                                amend.charter().procedure(), state.members().size())
                        : Optional.empty());
    }

    /** CHARTER-13. A member that came twice would be counted twice, and could leave a circle with too few signers. */
    Optional<Refusal> repeats(Law law) {
        List<Identity> changed = all.stream()
                .flatMap(measure -> Stream.concat(coming(measure).stream(), going(measure).stream()))
                .toList();
        return DistinctEntries.refusal(law, "admitted and expelled members", changed)
                .or(() -> of(Measure.Amend.class).stream()
                        .findFirst()
                        .flatMap(amend -> amend.charter().repeats(law)));
    }

    private static Optional<Identity> coming(Measure measure) {
        return measure instanceof Measure.Admit admit
                ? Optional.of(admit.member())
                : measure instanceof Measure.Replace replace ? Optional.of(replace.by()) : Optional.empty();
    }

    private static Optional<Identity> going(Measure measure) {
        return measure instanceof Measure.Expel expel
                ? Optional.of(expel.member())
                : measure instanceof Measure.Replace replace ? Optional.of(replace.member()) : Optional.empty();
    }

    private Optional<Refusal> unfitMembers() {
        int members = state.members().size();
        for (Measure measure : all) {
            Optional<Identity> comes = coming(measure);
            Optional<Identity> goes = going(measure);
            if (comes.isEmpty() && goes.isEmpty()) {
                continue;
            }
            if (!(state.charter().electorate() instanceof Electorate.Named)) {
                return DaoRules.refuse("members are not named here", "leave that to the members or their registrars");
            }
            if (comes.filter(who -> state.members().containsKey(who)).isPresent()
                    || goes.filter(who -> !state.members().containsKey(who)).isPresent()) {
                return DaoRules.refuse(
                        comes.map(Identity::brief).orElse("nobody") + " would come, and "
                                + goes.map(Identity::brief).orElse("nobody") + " would go",
                        "admit who is no member, and expel who is one");
            }
            members += (comes.isPresent() ? 1 : 0) - (goes.isPresent() ? 1 : 0);
        }
        if (members == state.members().size()) {
            return Optional.empty();
        }
        return members > DaoRules.MAX_NAMED || members == 0
                ? DaoRules.refuse(members + " members would be left", "have 1 to " + DaoRules.MAX_NAMED)
                : DaoRules.enough(state.charter().procedure(), members);
    }
}
