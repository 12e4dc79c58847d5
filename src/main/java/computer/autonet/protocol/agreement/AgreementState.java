package computer.autonet.protocol.agreement;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.law.SilenceFine;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An agreement.
 *
 * @param standing absent until it is founded
 */
public record AgreementState(Optional<Standing> standing) {
    static final AgreementState NONE = new AgreementState(Optional.empty());

    /**
     * Who keeps the shards at one place.
     *
     * @param lock of its bond, in its account
     * @param bond what is left of it
     * @param silences audits in a row that it did not answer
     * @param shown whether it has answered the present one
     * @param sinceMillis when it took the place
     */
    public record Keeper(Identity identity, long lock, Amount bond, int silences, boolean shown, long sinceMillis) {
        Keeper answered() {
            return new Keeper(identity, lock, bond, 0, true, sinceMillis);
        }

        Keeper charged(Amount amount) {
            return new Keeper(identity, lock, bond.minus(amount), silences + 1, false, sinceMillis);
        }

        Keeper next() {
            return new Keeper(identity, lock, bond, silences, false, sinceMillis);
        }
    }

    /**
     * One that was founded.
     *
     * @param law under which it opened, and which decides it to its end
     * @param lock of what the payer has locked, in its account
     * @param period the first is 0
     * @param dueMillis when something has to happen next: the period is over, or the time for a beacon or for answers
     * @param endMillis when the present period is over, however long its audit takes after that
     * @param beacon while keepers are asked
     * @param awaiting while the committee is to make one
     * @param ending after this period
     * @param over nothing is locked for it any more
     */
    public record Standing(
            Identity payer,
            AgreementTerms terms,
            Law law,
            long lock,
            SortedMap<Integer, Keeper> keepers,
            int period,
            long dueMillis,
            long endMillis,
            Optional<Beacon> beacon,
            boolean awaiting,
            boolean ending,
            boolean over) {
        public Standing {
            keepers = Tables.copyOf(keepers);
        }

        Standing with(SortedMap<Integer, Keeper> changed) {
            return new Standing(
                    payer, terms, law, lock, changed, period, dueMillis, endMillis, beacon, awaiting, ending, over);
        }

        Standing asking(Optional<Beacon> now, boolean awaits, long untilMillis) {
            return new Standing(
                    payer, terms, law, lock, keepers, period, untilMillis, endMillis, now, awaits, ending, over);
        }

        Standing later(long byMillis) {
            return new Standing(
                    payer,
                    terms,
                    law,
                    lock,
                    keepers,
                    period,
                    dueMillis + byMillis,
                    endMillis + byMillis,
                    beacon,
                    awaiting,
                    ending,
                    over);
        }

        /** AGREE-06: of the price, as much as the keeper had its place of the present period. */
        Amount earned(Keeper keeper) {
            long kept = Math.min(terms.periodMillis(), Math.max(0, endMillis - keeper.sinceMillis()));
            return terms.price().share(kept, terms.periodMillis());
        }

        /** AGREE-07: what a missed audit costs a keeper with this bond. */
        public Amount silenceFine(Amount bond) {
            return RulesFeature.PROPORTIONAL_FINES.isEnacted(law)
                    ? SilenceFine.of(law, bond, terms.price())
                    : law.share(Parameter.SILENCE_CHARGE, bond);
        }

        /** STAKE-11: whether several providers were audited, and none has answered. */
        boolean looksLikeOutage() {
            return RulesFeature.OUTAGE_RELIEF.isEnacted(law)
                    && keepers.values().stream().noneMatch(Keeper::shown)
                    && keepers.values().stream()
                                    .map(Keeper::identity)
                                    .distinct()
                                    .count()
                            > 1;
        }

        /** AGREE-04: from then on no beacon is of use, since the answers have to be there before the next period is over. */
        long lastCallMillis() {
            return endMillis + terms.periodMillis() - terms.answerMillis();
        }

        Standing next(long untilMillis) {
            var fresh = new TreeMap<Integer, Keeper>();
            keepers.forEach((place, keeper) -> fresh.put(place, keeper.next()));
            return new Standing(
                    payer,
                    terms,
                    law,
                    lock,
                    fresh,
                    period + 1,
                    untilMillis,
                    untilMillis,
                    Optional.empty(),
                    false,
                    ending,
                    over);
        }

        Standing lastPeriod() {
            return new Standing(
                    payer, terms, law, lock, keepers, period, dueMillis, endMillis, beacon, awaiting, true, over);
        }

        Standing ended() {
            return new Standing(
                    payer,
                    terms,
                    law,
                    lock,
                    Tables.empty(),
                    period,
                    dueMillis,
                    endMillis,
                    Optional.empty(),
                    false,
                    true,
                    true);
        }
    }

    AgreementState with(Standing value) {
        return new AgreementState(Optional.of(value));
    }
}
