package computer.autonet.client;

/** An answer, or a source of answers, that only a gateway vouches for. Its user has to name the risk. */
public final class Unverified<T> {
    private final T value;

    private Unverified(T value) {
        this.value = value;
    }

    public static <T> Unverified<T> of(T value) {
        return new Unverified<>(value);
    }

    /** @param risk the worst that a lie can cause at the call site */
    public T accept(Risk risk) {
        return value;
    }
}
