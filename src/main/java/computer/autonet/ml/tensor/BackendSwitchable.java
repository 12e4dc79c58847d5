package computer.autonet.ml.tensor;

/** A model of type {@code M} that can run on any {@link Backend}. */
public interface BackendSwitchable<M> {
    /** The same model on another back end. The two may share caches, so only the result should be used afterwards. */
    M on(Backend backend);
}
