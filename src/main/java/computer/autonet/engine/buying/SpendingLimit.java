package computer.autonet.engine.buying;

import computer.autonet.base.Amount;

/** BUY-02: what a server may still spend, at all its markets together. It believes no gateway. Thread-safe. */
public final class SpendingLimit {
    private Amount free;
    private Amount reserved = Amount.ZERO;

    public SpendingLimit(Amount budget) {
        free = budget;
    }

    /** What is neither spent nor reserved. */
    public synchronized Amount free() {
        return free;
    }

    /** What would be free if all open requests cost nothing. */
    synchronized Amount unspent() {
        return free.plus(reserved);
    }

    synchronized boolean reserve(Amount amount) {
        if (!free.covers(amount)) {
            return false;
        }
        free = free.minus(amount);
        reserved = reserved.plus(amount);
        return true;
    }

    /** Ends a reservation, of which {@code cost} is spent. */
    synchronized void settle(Amount reservation, Amount cost) {
        reserved = reserved.minus(reservation);
        free = free.plus(reservation.minus(reservation.min(cost)));
    }

    /** Takes up to this amount for another use, and returns what it took. */
    public synchronized Amount take(Amount most) {
        Amount taken = free.min(most);
        free = free.minus(taken);
        return taken;
    }

    /** Returns a part of what {@link #take} gave. */
    public synchronized void giveBack(Amount amount) {
        free = free.plus(amount);
    }
}
