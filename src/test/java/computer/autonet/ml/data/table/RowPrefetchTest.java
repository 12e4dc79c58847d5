package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RowPrefetchTest {
    private static final int ROWS = 5_000;
    private static final List<String> CELLS = List.of("x".repeat(1_000));

    private final AtomicLong read = new AtomicLong();
    private final AtomicLong seen = new AtomicLong();

    private Optional<TableRow> next() throws IOException {
        if (read.get() == ROWS) {
            throw new IOException("damaged");
        }
        return Optional.of(new TableRow(read.incrementAndGet(), CELLS));
    }

    @Test
    void anErrorComesAfterAllEarlierRowsInOrder() {
        assertThatThrownBy(() -> RowPrefetch.forEach(this::next, row -> row.line() == seen.incrementAndGet(), () -> {}))
                .hasMessage("damaged");
        assertThat(seen).hasValue(ROWS);
    }

    @Test
    void aCallerThatStopsNeverSeesALaterError() throws IOException {
        RowPrefetch.forEach(this::next, row -> seen.incrementAndGet() < ROWS - 1, () -> {});
        assertThat(seen).hasValue(ROWS - 1);
    }

    @Test
    void anInterruptEndsThePass() {
        try {
            assertThatThrownBy(() -> RowPrefetch.forEach(
                            this::next,
                            row -> {
                                Thread.currentThread().interrupt();
                                return true;
                            },
                            () -> {}))
                    .isInstanceOf(CancellationException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
        assertThat(read).hasValueLessThan(ROWS);
    }
}
