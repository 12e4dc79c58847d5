package computer.autonet.protocol.agreement;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.agreement.AgreementState.Keeper;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Event;
import java.util.Optional;

/** What has happened to an agreement. */
public sealed interface AgreementEvent extends Event {
    Standing evolve(Standing state);

    /** The first of all. */
    record Founded(Identity payer, AgreementTerms terms, Law law, long lock, long dueMillis) implements AgreementEvent {
        Standing begun() {
            return new Standing(
                    payer,
                    terms,
                    law,
                    lock,
                    Tables.empty(),
                    0,
                    dueMillis,
                    dueMillis,
                    Optional.empty(),
                    false,
                    false,
                    false);
        }

        @Override
        public Standing evolve(Standing state) {
            throw new IllegalStateException("founded twice: " + state);
        }
    }

    /** Who comes during an audit is asked from the next one on. */
    record Taken(int place, Identity keeper, long lock, Amount bond, long sinceMillis) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.with(Tables.with(
                    state.keepers(),
                    place,
                    new Keeper(keeper, lock, bond, 0, state.beacon().isPresent(), sinceMillis)));
        }
    }

    /** Nobody keeps the shards at this place for the payer any more. */
    record Freed(int place) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.with(Tables.without(state.keepers(), place));
        }
    }

    /** The committee is asked for a beacon, or had too much to do and is asked again when this is due. */
    record Awaiting(long dueMillis) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.asking(Optional.empty(), true, dueMillis);
        }
    }

    record Asked(Beacon beacon, long dueMillis) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.asking(Optional.of(beacon), false, dueMillis);
        }
    }

    /** A keeper has shown what it was asked for, and receives this much after the network fee. */
    record Shown(int place, Amount earned) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.with(Tables.with(
                    state.keepers(), place, Tables.at(state.keepers(), place).answered()));
        }
    }

    /** A keeper was silent, which has cost so much of its bond. */
    record Charged(int place, Amount amount) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.with(Tables.with(
                    state.keepers(), place, Tables.at(state.keepers(), place).charged(amount)));
        }
    }

    record PeriodBegun(long dueMillis) implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.next(dueMillis);
        }
    }

    /** There will be no further period. */
    record Ending() implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.lastPeriod();
        }
    }

    /** All locks are released. */
    record Ended() implements AgreementEvent {
        @Override
        public Standing evolve(Standing state) {
            return state.ended();
        }
    }
}
