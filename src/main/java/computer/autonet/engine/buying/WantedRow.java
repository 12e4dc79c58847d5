package computer.autonet.engine.buying;

import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceFormat;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A row that a caller waits for. Its buyer's lock guards it. */
final class WantedRow {
    /** The rows of one call. */
    static final class Call {
        final PieceFormat format;
        final BooleanSupplier cancelled;
        final List<WantedRow> rows;
        final CompletableFuture<List<BoughtRow>> result = new CompletableFuture<>();

        /** The most units of the rows that have no answer. */
        long missingUnits;

        /** Whether a provider has got any of its rows. */
        boolean begun;

        Call(PieceFormat format, List<BatchRow> inputs, BooleanSupplier cancelled, long now) {
            this.format = format;
            this.cancelled = cancelled;
            rows = inputs.stream().map(input -> new WantedRow(this, input, now)).toList();
            missingUnits = inputs.stream().mapToLong(BatchRow::maxUnits).sum();
        }
    }

    final Call call;
    final BatchRow input;

    /** The providers that have it, or that have refused it. */
    final Set<Hash> tried = new HashSet<>(2);

    /** The most rows of a piece with it. It shrinks when a piece is declined. */
    int pieceRows = Integer.MAX_VALUE;

    int openPieces;
    int unfundedAttempts;
    boolean queued;
    long queuedMillis;
    Optional<RefusedException> refusal = Optional.empty();
    private Optional<BoughtRow> answer = Optional.empty();

    private WantedRow(Call call, BatchRow input, long now) {
        this.call = call;
        this.input = input;
        this.queuedMillis = now;
    }

    boolean isOver() {
        return answer.isPresent() || call.result.isDone();
    }

    /** The first answer counts. */
    void answer(BoughtRow bought) {
        if (isOver()) {
            return;
        }
        answer = Optional.of(bought);
        call.missingUnits -= input.maxUnits();
        if (call.missingUnits == 0) {
            call.result.complete(
                    call.rows.stream().map(row -> row.answer.orElseThrow()).toList());
        }
    }

    /** Fails its whole call, unless another provider has answered it. */
    void fail(RuntimeException cause) {
        if (!isOver()) {
            call.result.completeExceptionally(cause);
        }
    }
}
