package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.support.UserError;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A list of results in private temporary files, which are created for the first one. */
final class ResultSpool implements AutoCloseable {
    private @Nullable RowSpool rows;

    long count() {
        return rows == null ? 0 : rows.count();
    }

    void add(RowResult result) {
        if (rows == null) {
            rows = new RowSpool();
        }
        Bytes error = result.error()
                .map(each -> Bytes.of(new RecordBytes()
                        .put(each.code())
                        .put(each.problem())
                        .put(each.remedy())
                        .toArray()))
                .orElse(Bytes.EMPTY);
        rows.add(new BatchRow(error, 1, 0, result.output()));
    }

    RowResult get(long index) {
        BatchRow row = Objects.requireNonNull(rows).get(index);
        var error = ByteBuffer.wrap(row.input().toArray());
        return new RowResult(
                row.context(),
                error.hasRemaining()
                        ? Optional.of(new UserError(
                                RecordBytes.text(error), RecordBytes.text(error), RecordBytes.text(error)))
                        : Optional.empty());
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.close();
        }
    }
}
