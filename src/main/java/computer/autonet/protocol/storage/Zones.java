package computer.autonet.protocol.storage;

import java.util.List;
import java.util.TreeSet;

/**
 * The zones in which a blob's fragments may be stored (STOR-21).
 *
 * @param names sorted and distinct; empty if the blob may be stored anywhere
 */
public record Zones(List<String> names) {
    public static final Zones ANY = new Zones(List.of());

    private static final int MAX_ZONES = 16;

    /** The longest zone that a node's card can have. */
    private static final int MAX_LENGTH = 64;

    /** @throws IllegalArgumentException if there are too many names, or one is empty, too long or has a control character */
    public Zones {
        if (names.size() > MAX_ZONES) {
            throw new IllegalArgumentException(names.size() + " zones are named, and the limit is " + MAX_ZONES);
        }
        for (String name : names) {
            if (name.isEmpty() || name.length() > MAX_LENGTH || name.chars().anyMatch(Character::isISOControl)) {
                throw new IllegalArgumentException(
                        "a zone's name must have 1 to " + MAX_LENGTH + " printable characters");
            }
        }
        names = List.copyOf(new TreeSet<>(names));
    }

    public static Zones of(String... names) {
        return new Zones(List.of(names));
    }

    public boolean isConfined() {
        return !names.isEmpty();
    }

    /** Whether a node of this zone may store the blob. A node without a zone is outside every confinement. */
    public boolean allows(String zone) {
        return !isConfined() || names.contains(zone);
    }

    @Override
    public String toString() {
        return isConfined() ? (names.size() == 1 ? "zone " : "zones ") + String.join(", ", names) : "any zone";
    }
}
