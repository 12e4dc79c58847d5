package computer.autonet.client;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.ProcessState;

/**
 * A process's state, computed locally from its log instead of asked from a node (WORK-14). An entry that
 * does not follow from the one before is refused, and the whole log with it.
 */
public final class Replica {
    private final Evolving<?> evolving;

    private Replica(Evolving<?> evolving) {
        this.evolving = evolving;
    }

    /** The process before its first entry. */
    public static Replica of(ProcessId id, Genesis genesis) {
        return new Replica(evolving(id, KindCodec.of(id.kind()).kernel(genesis, new ConstitutionGuard())));
    }

    /** The process from a state on, which the caller has verified. */
    public static Replica from(ProcessState<?> state, Genesis genesis) {
        return new Replica(resumed(state, KindCodec.of(state.id().kind()).kernel(genesis, new ConstitutionGuard())));
    }

    @SuppressWarnings("unchecked") // a process has a state of its own kind
    private static <S> Evolving<S> resumed(ProcessState<?> state, Kernel<S, ?, ?> kernel) {
        return new Evolving<>(kernel, (ProcessState<S>) state);
    }

    private static <S> Evolving<S> evolving(ProcessId id, Kernel<S, ?, ?> kernel) {
        return new Evolving<>(kernel, kernel.initial(id));
    }

    /** A state with the kernel that evolves it; the state is read by threads other than that which brings entries. */
    private static final class Evolving<S> {
        final Kernel<S, ?, ?> kernel;
        volatile ProcessState<S> state;

        Evolving(Kernel<S, ?, ?> kernel, ProcessState<S> state) {
            this.kernel = kernel;
            this.state = state;
        }

        /** @return false if it is known already */
        synchronized boolean take(SealedEntry entry) {
            ProcessState<S> before = state;
            if (entry.draft().slot() < before.nextSlot()) {
                return false;
            }
            if (!entry.previous().equals(before.head())) {
                throw new IllegalStateException("entry " + entry.draft().slot() + " of " + before.id()
                        + " does not follow the one before: ask another node for this log");
            }
            state = kernel.evolve(before, entry.draft(), entry.hash());
            return true;
        }
    }

    /**
     * Takes the next entry.
     *
     * @return false if it was taken before
     * @throws IllegalStateException if it does not follow
     */
    public boolean take(SealedEntry entry) {
        return evolving.take(entry);
    }

    /** How many entries it has taken: the slot of the next. */
    public long nextSlot() {
        return evolving.state.nextSlot();
    }

    /** When its last entry was recorded, by the host's clock; 0 before the first. */
    public long timestampMillis() {
        return evolving.state.timestampMillis();
    }

    /** All that follows from the entries so far. */
    public ProcessState<?> process() {
        return evolving.state;
    }

    /** The kind's own state, such as a {@code TaskState}. */
    public Object state() {
        return evolving.state.domain();
    }
}
