package computer.autonet.service.node;

/** The cluster has given up a node that was still starting: what it asked of its own parts then failed, which is not the cause. */
public final class CutOffException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    CutOffException(Throwable consequence) {
        super("the cluster continues without this node", consequence);
    }
}
