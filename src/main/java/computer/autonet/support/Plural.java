package computer.autonet.support;

/** A number with its noun, for messages. */
public final class Plural {
    private Plural() {}

    /** {@code 1 round}, {@code 2 rounds}, {@code 2 classes}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : noun.endsWith("s") ? "es" : "s");
    }
}
