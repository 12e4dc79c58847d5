package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.TableExcerpt.Fork;
import computer.autonet.base.TableExcerpt.Node;
import computer.autonet.base.TableExcerpt.Prefix;
import computer.autonet.base.TableExcerpt.Pruned;
import computer.autonet.base.TableExcerpt.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TableExcerptTest {
    private static final RowBytes<Hash, Integer> FORM = (key, value) -> new byte[] {value.byteValue()};
    private final SortedMap<Hash, Integer> table = table(40);
    private final Hash root = Tables.root(table, FORM);

    private static SortedMap<Hash, Integer> table(int rows) {
        return Tables.<Hash, Integer>copyOf(
                IntStream.range(0, rows).boxed().collect(Collectors.toMap(i -> Hash.digest("row " + i), i -> i)));
    }

    private static Prefix digit(int value) {
        return new Prefix(Bytes.of(new byte[] {(byte) (value << 4)}), 4);
    }

    @Test
    void proof03EveryPageAndPrefixShowsExactlyItsRows() {
        for (int size : List.of(0, 1, 2, 9, 40)) {
            var rows = table(size);
            Hash top = Tables.root(rows, FORM);
            List<Bytes> keys = rows.keySet().stream().map(Tables::keyBytes).toList();
            for (int from = 0; from <= size + 1; from++) {
                var page = TableExcerpt.ofPage(rows, FORM, from, 3);
                assertThat(page.page(top, from, 3))
                        .map(Row::key)
                        .isEqualTo(keys.stream().skip(from).limit(3).toList());
                assertThat(page.continues()).isEqualTo(from + 3 < size);
            }
            IntStream.range(0, 16)
                    .forEach(value -> assertThat(TableExcerpt.ofPrefix(rows, FORM, digit(value))
                                    .rows(top, digit(value)))
                            .map(Row::key)
                            .isEqualTo(keys.stream()
                                    .filter(key -> key.toHex().startsWith(Integer.toHexString(value)))
                                    .toList()));
        }
    }

    @Test
    void proof03NoRowCanBeChangedOrHiddenBehindItsHash() {
        List<Node> all = TableExcerpt.ofPage(table, FORM, 0, 40).nodes();
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof Row row) {
                for (Node other : List.of(
                        new Row(row.key(), Bytes.EMPTY),
                        new Pruned(RowProof.leaf(row.key().toArray(), row.row().toArray())))) {
                    var nodes = new ArrayList<>(all);
                    nodes.set(i, other);
                    var forged = new TableExcerpt(nodes);
                    assertThatThrownBy(() -> forged.page(root, 0, 40)).isInstanceOf(IllegalArgumentException.class);
                    assertThatThrownBy(() -> forged.rows(root, new Prefix(row.key(), 4)))
                            .isInstanceOf(IllegalArgumentException.class);
                }
            }
        }
        assertThatThrownBy(() -> TableExcerpt.ofPage(table, FORM, 1, 3).page(root, 0, 3))
                .hasMessageContaining("skips rows");
    }

    @Test
    void proof08ADeepExcerptDoesNotOverflowTheStack() {
        var deep = new TableExcerpt(Collections.nCopies(100_000, new Fork(0)));
        assertThatThrownBy(() -> deep.page(root, 0, 1)).hasMessageContaining("too deep");
    }
}
