package computer.autonet.service.work;

/** Lets simulations in other packages step an {@link AutoJoiner} without its thread. */
public final class JoinerSteps {
    private JoinerSteps() {}

    public static void scan(AutoJoiner joiner, long nowMillis) {
        joiner.scan(nowMillis);
    }
}
