package computer.autonet.ml.device;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/** The memory that admitted models need (KERNEL-15). A reservation ends when its owner is released or garbage collected. Thread-safe. */
final class Reservations {
    private record Reservation(WeakReference<Object> owner, long bytes) {}

    private final List<Reservation> all = new ArrayList<>();

    /** Replaces an earlier reservation of the same owner. Owners are compared by identity. */
    synchronized void add(Object owner, long bytes) {
        release(owner);
        all.add(new Reservation(new WeakReference<>(owner), bytes));
    }

    synchronized void release(Object owner) {
        all.removeIf(each -> each.owner.refersTo(owner) || each.owner.refersTo(null));
    }

    /** 0 if there is none. */
    synchronized long largest() {
        return all.stream()
                .filter(each -> !each.owner.refersTo(null))
                .mapToLong(Reservation::bytes)
                .max()
                .orElse(0);
    }
}
