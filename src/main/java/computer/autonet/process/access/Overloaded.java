package computer.autonet.process.access;

/** Signals that this node has reached its limit of requests in flight. */
public final class Overloaded extends RuntimeException {
    private static final long serialVersionUID = 1;

    Overloaded(int limit) {
        super(limit + " requests are in progress on this node: ask again in a second");
    }
}
