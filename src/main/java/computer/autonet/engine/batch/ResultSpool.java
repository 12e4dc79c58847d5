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
        var head = new RecordBytes().put(result.place());
        result.error()
                .ifPresent(each -> head.put(each.code()).put(each.problem()).put(each.remedy()));
        rows.add(new BatchRow(Bytes.of(head.toArray()), 1, 0, result.output()));
    }

    RowResult get(long index) {
        BatchRow row = Objects.requireNonNull(rows).get(index);
        var error = ByteBuffer.wrap(row.input().toArray());
        long place = error.getLong();
        return new RowResult(
                row.context(),
                error.hasRemaining()
                        ? Optional.of(new UserError(
                                RecordBytes.text(error), RecordBytes.text(error), RecordBytes.text(error)))
                        : Optional.empty(),
                place);
    }

    @Override
    public void close() {
        if (rows != null) {
            rows.close();
        }
    }
}
