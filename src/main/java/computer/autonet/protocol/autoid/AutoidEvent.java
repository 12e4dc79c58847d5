package computer.autonet.protocol.autoid;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import java.util.List;
import java.util.Optional;

/** A change to a tree of Auto IDs. */
public sealed interface AutoidEvent extends Event {
    AutoidState evolve(AutoidState state);

    record RecoveryNamed(Identity recovery) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return new AutoidState(
                    Optional.of(recovery), state.rows(), state.keys(), state.payments(), Optional.empty());
        }
    }

    record Issued(IdRow row) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.with(row);
        }
    }

    record Certified(String path, Bytes certificate, long untilMillis, long slot) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.withCredential(row.credential().certified(this)));
        }
    }

    record Rotated(String path, Bytes key) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.withCredential(row.credential().withKey(key)));
        }
    }

    record Revoked(String path, int rank) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.revoked(rank));
        }
    }

    record Recovered(String path, long slot) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.recovered(slot));
        }
    }

    record Allowed(String path, IdAllowance allowance) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.withAllowance(allowance));
        }
    }

    record Authorized(String path, PeerAuthorization authorization, long atMillis) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.withAuthorization(authorization, atMillis));
        }
    }

    record WatchersChanged(String path, List<IdWatcher> watchers) implements AutoidEvent {
        public WatchersChanged {
            watchers = List.copyOf(watchers);
        }

        @Override
        public AutoidState evolve(AutoidState state) {
            return state.update(path, row -> row.withWatchers(watchers));
        }
    }

    /** A sweep begins, advances or, if empty, ends. */
    record SweepChanged(Optional<IdSweep> sweep) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return new AutoidState(state.recovery(), state.rows(), state.keys(), state.payments(), sweep);
        }
    }

    /** The answer to a payer's tree: the payee agrees, and has this address. */
    record Confirmed(Hash address) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state;
        }
    }

    record PaymentPending(long number, IdPayment payment) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.withPayments(Tables.with(state.payments(), number, payment));
        }
    }

    /** The payment was made if the code is empty, and refused otherwise. */
    record PaymentEnded(long number, String code, String detail, String remedy) implements AutoidEvent {
        @Override
        public AutoidState evolve(AutoidState state) {
            return state.withPayments(Tables.without(state.payments(), number));
        }
    }
}
