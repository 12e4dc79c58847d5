package computer.autonet.base;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * What a process is: a number for ever, which is part of every id and of the journal, and a name. Two kinds are the same object
 * if they have the same number. Those that stand here are the ones whose processes know one another; a kind that nobody else
 * needs to know stands in its own package alone (docs/internals/extending.md, "How to add a kind of process").
 */
public final class Kind implements Comparable<Kind> {
    private static final Pattern LABEL = Pattern.compile("[a-z][a-z0-9]{0,31}");

    private static final Map<Integer, Kind> KNOWN = new ConcurrentHashMap<>();

    public static final Kind CONSTITUTION = of(1, "constitution");
    public static final Kind ACCOUNT = of(2, "account");
    public static final Kind PROJECT = of(3, "project");
    public static final Kind TASK = of(4, "task");
    public static final Kind SOLVER = of(5, "solver");
    public static final Kind COORDINATOR = of(6, "coordinator");
    public static final Kind AGGREGATOR = of(7, "aggregator");
    public static final Kind COMMITTEE = of(8, "committee");
    public static final Kind DAO = of(11, "dao");
    public static final Kind COURT = of(13, "court");
    public static final Kind MARKET = of(35, "market");

    private final int number;
    private final String label;
    private final Bytes mark;

    private Kind(int number, String label, Bytes mark) {
        this.number = number;
        this.label = label;
        this.mark = mark;
    }

    /**
     * @param number from 1; never one that any kind ever had
     * @param label in lower case, as ids, messages and shard regions spell it
     * @throws IllegalArgumentException if another kind has the number, or the name is none
     */
    public static Kind of(int number, String label) {
        return of(number, label, Bytes.EMPTY);
    }

    /**
     * A kind whose ids can be told from all other 32 bytes, such as an identity's address.
     *
     * @param mark the first bytes of each id, at most 4
     */
    public static Kind of(int number, String label, Bytes mark) {
        if (number < 1 || !LABEL.matcher(label).matches()) {
            throw new IllegalArgumentException("kind " + number + " '" + label
                    + "': count from 1, and name it with at most 32 letters and digits in lower case");
        }
        Kind kind = KNOWN.computeIfAbsent(number, free -> new Kind(number, label, mark));
        if (!kind.label.equals(label)) {
            throw new IllegalArgumentException("kind " + number + " is '" + kind.label + "' and cannot be '" + label
                    + "' too: give one of them a number that no kind ever had");
        }
        return kind;
    }

    public int number() {
        return number;
    }

    /** In lower case, as ids and shard regions spell it. */
    public String label() {
        return label;
    }

    /** What begins as an id of this kind does; anything, if its ids have no mark. */
    public boolean marks(Hash id) {
        for (int i = 0; i < mark.size(); i++) {
            if (id.keyByte(i) != Byte.toUnsignedInt(mark.at(i))) {
                return false;
            }
        }
        return true;
    }

    /** An id of this kind from bytes that nobody can choose. */
    Hash marked(Hash drawn) {
        if (mark.isEmpty()) {
            return drawn;
        }
        byte[] id = drawn.toArray();
        System.arraycopy(mark.toArray(), 0, id, 0, mark.size());
        return Hash.of(id);
    }

    /** What this program has, by number: the kinds that a {@link DeclaredKind} declares. */
    public static List<Kind> all() {
        return Registry.KINDS;
    }

    public static Optional<Kind> ofNumber(int number) {
        return all().stream().filter(kind -> kind.number == number).findFirst();
    }

    /**
     * The kind with that label.
     *
     * @throws IllegalArgumentException if this program has none
     */
    public static Kind ofLabel(String label) {
        for (Kind kind : all()) {
            if (kind.label.equals(label)) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no kind of process is called '" + label + "'");
    }

    @Override
    public int compareTo(Kind other) {
        return Integer.compare(number, other.number);
    }

    @Override
    public String toString() {
        return label;
    }

    /** Read once, when somebody first asks for a kind by its name or number. */
    private static final class Registry {
        static final List<Kind> KINDS = read();

        private static List<Kind> read() {
            List<Kind> kinds = ServiceLoader.load(DeclaredKind.class, Kind.class.getClassLoader()).stream()
                    .map(provider -> provider.get().kind())
                    .sorted(Comparator.naturalOrder())
                    .toList();
            for (int i = 1; i < kinds.size(); i++) {
                Kind kind = kinds.get(i);
                for (Kind before : kinds.subList(0, i)) {
                    if (before == kind || before.label.equals(kind.label)) {
                        throw new IllegalStateException("kinds " + before.number + " and " + kind.number
                                + " are both declared as '" + kind.label
                                + "': leave one line for each in META-INF/services/" + DeclaredKind.class.getName());
                    }
                }
            }
            return kinds;
        }
    }
}
