package computer.autonet.port.federation;

import computer.autonet.base.Hash;
import java.util.List;
import java.util.function.Supplier;

/** One member's access to the sums of a federation. Each sum adds one integer vector per member, and reveals only the total. */
public interface SecureSums {
    /** The largest magnitude of a contributed value. The total of 32 such values is unambiguous modulo 2^61 - 1. */
    long MAX_MAGNITUDE = (1L << 55) - 1;

    /**
     * A sum that every member asks for in the same way.
     *
     * @param number counts the sums of a run from 0, without gaps
     * @param name for progress lines, such as {@code round 3 of 6}; it is never sent
     * @param needsEveryone whether the sum waits for all members, and not only for {@link Quorum#threshold}
     * @param last whether the run ends with this sum
     */
    record Request(int number, String name, int length, boolean needsEveryone, boolean last) {}

    /**
     * Who can take part in a sum.
     *
     * @param threshold the fewest members whose vectors are in any total
     * @param colluders how many members may work with the nodes, or leave out their noise; less than {@code threshold}
     */
    record Quorum(int members, int threshold, int colluders) {
        public Quorum {
            if (colluders < 0 || colluders >= threshold || threshold > members) {
                throw new IllegalArgumentException(
                        "no quorum of " + threshold + " among " + members + " tolerates " + colluders);
            }
        }

        /** The fewest honest members in any total. Their noise alone must give the guarantee. */
        public int honest() {
            return threshold - colluders;
        }
    }

    Quorum quorum();

    /** The longest vector that a sum can have. */
    int maxLength();

    /** 32 random bytes that never leave this member, and are the same when the run resumes. */
    byte[] localSecret();

    /** Tells this run from every other, also from one with the same study file on another network. The same when it resumes. */
    default Hash runId() {
        return Hash.digest(localSecret());
    }

    /** The short addresses of the members whose vectors are not in a complete sum. The same for all members. */
    default List<String> absent(int number) {
        return List.of();
    }

    /**
     * Blocks until the total is known. A resumed run asks for its sums again from number 0, and gets the same totals.
     *
     * @param contribution gives this member's vector, with fresh noise. It is not called if this member has ever dealt this sum, or
     *     if the sum was closed without it.
     * @return the signed total, which is the same for all members
     */
    long[] sum(Request request, Supplier<long[]> contribution) throws InterruptedException;
}
