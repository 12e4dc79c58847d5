package computer.autonet.cli.project;

import computer.autonet.support.Plural;
import java.util.Locale;

/** Estimates how well a round committee of a given size resists dishonest coordinators (docs/spec/draw.md). */
public final class CommitteeSecurity {
    /** Of equal stake, two thirds of all together. */
    private static final int HONEST = 20;

    /** Over which the other third is spread. */
    private static final int IDENTITIES = 9;

    private CommitteeSecurity() {}

    public static String of(int seats) {
        return String.format(
                Locale.ROOT,
                "%s; a party with a third of all stake, on %d identities, would decide %.0f%% of rounds alone",
                Plural.count(seats, "seat"),
                IDENTITIES,
                100 * alone(seats, IDENTITIES));
    }

    /** How likely more than half of the seats go to the identities that have a third of all stake, drawn by stake one after the other. */
    static double alone(int seats, int identities) {
        // By how many of the seats drawn so far are theirs.
        double[] chance = new double[seats + 1];
        chance[0] = 1;
        for (int drawn = 0; drawn < seats; drawn++) {
            double[] next = new double[seats + 1];
            for (int theirs = 0; theirs <= drawn; theirs++) {
                double stake = Math.max(0, HONEST / 2.0 * (identities - theirs) / identities);
                double others = Math.max(0, HONEST - (drawn - theirs));
                double share = stake + others == 0 ? 0 : stake / (stake + others);
                next[theirs + 1] += chance[theirs] * share;
                next[theirs] += chance[theirs] * (1 - share);
            }
            chance = next;
        }
        double alone = 0;
        for (int theirs = seats / 2 + 1; theirs <= seats; theirs++) {
            alone += chance[theirs];
        }
        return alone;
    }
}
