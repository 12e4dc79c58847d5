package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TablesTest {
    private final SortedMap<String, Integer> table = Tables.copyOf(Map.of("b", 2, "a", 1, "c", 3));

    /** A state is made anew by every entry, and most of its tables stay: copying them all made logs of n senders n². */
    @Test
    void aTableIsKeptWithoutACopyAndAnythingElseIsCopied() {
        assertThat(Tables.copyOf(table)).isSameAs(table);
        var mutable = new TreeMap<>(table);
        var copy = Tables.copyOf(mutable);
        mutable.put("d", 4);
        assertThat(copy).isEqualTo(table).isNotSameAs(mutable);
    }

    @Test
    void changesMakeAnotherTable() {
        assertThat(Tables.with(table, "a", 7)).containsExactly(Map.entry("a", 7), Map.entry("b", 2), Map.entry("c", 3));
        assertThat(Tables.without(table, "b")).containsExactly(Map.entry("a", 1), Map.entry("c", 3));
        assertThat(table).containsExactly(Map.entry("a", 1), Map.entry("b", 2), Map.entry("c", 3));
    }

    @Test
    void nothingChangesATable() {
        assertThatThrownBy(() -> table.put("d", 4)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.clear()).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.keySet().remove("a")).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.values().remove(1)).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.tailMap("b").clear()).isInstanceOf(UnsupportedOperationException.class);
        assertThatThrownBy(() -> table.entrySet().iterator().next().setValue(9))
                .isInstanceOf(UnsupportedOperationException.class);
        assertThat(table).hasSize(3);
    }

    @Test
    void itIsTheSortedMapThatItLooksLike() {
        assertThat(table).isEqualTo(Map.of("a", 1, "b", 2, "c", 3)).hasSameHashCodeAs(Map.of("a", 1, "b", 2, "c", 3));
        assertThat(table.firstKey() + table.lastKey()).isEqualTo("ac");
        assertThat(table.headMap("b")).containsExactly(Map.entry("a", 1));
        assertThat(table.subMap("b", "c")).containsExactly(Map.entry("b", 2));
        assertThat(table.tailMap("b").keySet()).containsExactly("b", "c");
        assertThat(new TreeMap<>(table)).isEqualTo(table);
    }

    @Test
    void aPageHasTheRowsFromItsFirstOn() {
        var random = new Random(5);
        var rows = new TreeMap<Hash, Integer>();
        while (rows.size() < 300) {
            rows.put(hash(random), rows.size());
        }
        SortedMap<Hash, Integer> all = Tables.copyOf(rows);
        var inOrder = new ArrayList<>(rows.entrySet());
        for (int from = 0; from <= 301; from++) {
            int first = Math.min(from, 300);
            assertThat(List.<Map.Entry<Hash, Integer>>copyOf(Tables.page(all, from, 7)))
                    .isEqualTo(inOrder.subList(first, Math.min(first + 7, 300)));
        }
        assertThat(Tables.page(Tables.<Hash, Integer>empty(), 0, 7)).isEmpty();
    }

    /** Makes keys that begin alike, so that they differ at every depth. */
    private static Hash hash(Random random) {
        byte[] bytes = new byte[Hash.SIZE];
        bytes[random.nextInt(Hash.SIZE)] = (byte) random.nextInt();
        bytes[random.nextInt(Hash.SIZE)] = (byte) (1 << random.nextInt(8));
        return Hash.of(bytes);
    }

    private static Role role(Random random) {
        List<Role> all = List.of(Role.values());
        return all.get(random.nextInt(all.size()));
    }

    private static final List<Function<Random, Comparable<?>>> KEYS = List.of(
            TablesTest::hash,
            random -> new Identity(hash(random)),
            random -> new BlobId(hash(random)),
            random -> new Asset(hash(random)),
            random -> new ProcessId(Kind.all().get(random.nextInt(Kind.all().size())), hash(random)),
            random -> new MemberKey(role(random), new Identity(hash(random))),
            TablesTest::role,
            random -> random.nextLong() >> random.nextInt(64),
            random -> random.nextInt() >> random.nextInt(32),
            random -> "a\u0000\uffff\ud83d".substring(random.nextInt(3)).repeat(random.nextInt(4)) + random.nextInt(9));

    /** Every type of key that a table may have is ordered as its bytes are, and tables are what a TreeMap is. */
    @Test
    @SuppressWarnings({"unchecked", "rawtypes"})
    void tablesDoWhatSortedMapsDoWhateverTheirKeys() {
        for (int seed = 0; seed < KEYS.size() * 20; seed++) {
            var random = new Random(seed);
            Function<Random, Comparable<?>> keys = KEYS.get(seed % KEYS.size());
            var expected = new TreeMap<Comparable, Integer>();
            SortedMap<Comparable, Integer> table = Tables.empty();
            for (int step = 0; step < 300; step++) {
                Comparable key = keys.apply(random);
                if (random.nextInt(3) == 0) {
                    expected.remove(key);
                    table = Tables.without(table, key);
                } else {
                    expected.put(key, step);
                    table = Tables.with(table, key, step);
                }
                assertThat(table.get(key)).as("seed %s", seed).isEqualTo(expected.get(key));
            }
            Comparable low = keys.apply(random);
            Comparable high = keys.apply(random);
            assertThat(new ArrayList<>(table.entrySet()))
                    .as("seed %s", seed)
                    .isEqualTo(new ArrayList<>(expected.entrySet()));
            assertThat(table).isEqualTo(expected).isEqualTo(Tables.copyOf((Map) expected));
            assertThat(table.headMap(high)).as("seed %s", seed).isEqualTo(expected.headMap(high));
            assertThat(table.tailMap(low)).as("seed %s", seed).isEqualTo(expected.tailMap(low));
            assertThat(table.lastKey()).isEqualTo(expected.lastKey());
            var backwards = new TreeMap<Comparable, Integer>(Comparator.reverseOrder());
            backwards.putAll(expected);
            assertThat(Tables.copyOf((Map) backwards)).isEqualTo(table);
        }
    }

    @Test
    void aKeyWithoutAnOrderOfBytesIsRefused() {
        assertThatThrownBy(() -> Tables.copyOf(Map.of(1.5, "x", 2.5, "y")))
                .hasMessageContaining("let it implement Key");
    }
}
