package computer.autonet.ml.data.table.parquet;

import computer.autonet.ml.data.DataLimits;
import java.io.IOException;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.Encoding;
import org.apache.parquet.column.page.DataPage;
import org.apache.parquet.column.page.DataPageV1;
import org.apache.parquet.column.page.DataPageV2;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;

/** Checks the counts inside a page. The library allocates arrays by them, so one damaged byte could exhaust the heap. */
record EncodedCounts(String file, ParquetField leaf, long limit) {
    void check(DataPage page) throws IOException {
        int values = page.getValueCount();
        if (page instanceof DataPageV2 second) {
            checkRuns(
                    second.getRepetitionLevels().toInputStream(),
                    BytesUtils.getWidthFromMaxInt(leaf.repetition()),
                    values);
            checkRuns(
                    second.getDefinitionLevels().toInputStream(),
                    BytesUtils.getWidthFromMaxInt(leaf.definition()),
                    values);
            checkValues(second.getData().toInputStream(), second.getDataEncoding(), values);
        } else if (page instanceof DataPageV1 first) {
            ByteBufferInputStream in = first.getBytes().toInputStream();
            checkLevels(in, first.getRlEncoding(), leaf.repetition(), values);
            checkLevels(in, first.getDlEncoding(), leaf.definition(), values);
            checkValues(in, first.getValueEncoding(), values);
        }
    }

    private void checkLevels(ByteBufferInputStream in, Encoding encoding, int maxLevel, int values) throws IOException {
        int bits = BytesUtils.getWidthFromMaxInt(maxLevel);
        if (encoding.name().equals("BIT_PACKED")) {
            in.skipFully(((long) values * bits + 7) / 8);
        } else if (encoding != Encoding.RLE) {
            throw new IOException("levels in " + encoding);
        } else if (bits > 0) {
            checkRuns(in.sliceStream(BytesUtils.readIntLittleEndian(in)), bits, values);
        }
    }

    private void checkValues(ByteBufferInputStream in, Encoding encoding, int values) throws IOException {
        if (in.available() == 0) {
            return;
        }
        if (encoding.usesDictionary()) {
            checkRuns(in, in.read(), values);
        } else if (encoding == Encoding.RLE) {
            checkLevels(in, encoding, 1, values);
        } else if (encoding == Encoding.DELTA_BINARY_PACKED || encoding == Encoding.DELTA_LENGTH_BYTE_ARRAY) {
            peekDeltaCount(in);
        } else if (encoding == Encoding.DELTA_BYTE_ARRAY) {
            int count = peekDeltaCount(in);
            var prefixLengths = new DeltaBinaryPackingValuesReader();
            prefixLengths.initFromPage(values, in);
            for (int i = 0; i < count; i++) {
                bounded(prefixLengths.readInteger());
            }
            peekDeltaCount(in);
        }
    }

    /** The hybrid of run-length encoding and bit packing. */
    private void checkRuns(ByteBufferInputStream in, int bits, int values) throws IOException {
        for (long seen = 0; seen < values && in.available() > 0; ) {
            int header = BytesUtils.readUnsignedVarInt(in);
            long length = Integer.toUnsignedLong(header) / 2;
            boolean packed = (header & 1) == 1;
            seen += packed ? bounded(length * 8) : length;
            in.skipFully(Math.min(in.available(), packed ? length * bits : (bits + 7) / 8));
        }
    }

    /** The header gives the size of a block, its number of miniblocks, and the number of values. */
    private int peekDeltaCount(ByteBufferInputStream in) throws IOException {
        in.mark(Integer.MAX_VALUE);
        int block = bounded(BytesUtils.readUnsignedVarInt(in));
        bounded(BytesUtils.readUnsignedVarInt(in));
        int count = bounded(BytesUtils.readUnsignedVarInt(in));
        bounded((long) block + count);
        in.reset();
        return count;
    }

    private int bounded(long count) {
        if (count < 0 || count > limit) {
            throw DataLimits.exceeded(file, limit, "values in one run of a page", "write it with smaller row groups");
        }
        return (int) count;
    }
}
