package computer.autonet.ml.data.table.parquet;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.SizeBudget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.EncryptionAlgorithm;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.Util;

/** The schema and the positions of the data. Row groups are streamed and condensed, because their statistics can be large. */
final class ParquetFooter extends Util.FileMetaDataConsumer {
    private static final int MAX_BYTES = 32 << 20;

    /** For the schema or one row group, whose objects take many times their stored size. */
    private static final int MAX_ITEM_BYTES = 2 << 20;

    private static final int TRAILER_BYTES = 8;
    private static final int MAGIC = 0x31524150;
    private static final int ENCRYPTED_MAGIC = 0x45524150;

    /** The pages of one column in one row group. */
    record Chunk(long start, long bytes, long values, CompressionCodec codec) {}

    /** Consecutive rows, with one chunk for each column. */
    record Group(long rows, List<Chunk> chunks) {}

    final List<SchemaElement> schema = new ArrayList<>();
    final List<Group> groups = new ArrayList<>();
    Optional<String> arrowSchema = Optional.empty();
    private final String name;
    private final SizeBudget rows;
    private final SizeBudget item;
    private final SizeBudget unpacked;
    private long declaredRows;

    private ParquetFooter(DataFile file) throws IOException {
        name = file.name();
        rows = SizeBudget.of(name, DataLimits.MAX_ROWS, "rows", "use a sample of them");
        item = SizeBudget.of(name, MAX_ITEM_BYTES, "bytes in one item of metadata", "write it without statistics");
        unpacked = file.budget();
    }

    /** Refuses a file whose declared sizes are beyond the limits. */
    static ParquetFooter read(DataFile file) throws IOException {
        try (FileChannel channel = FileChannel.open(file.path())) {
            long end = channel.size() - TRAILER_BYTES;
            ByteBuffer trailer = ByteBuffer.wrap(
                            ParquetPages.slice(channel, end, TRAILER_BYTES).readAllBytes())
                    .order(ByteOrder.LITTLE_ENDIAN);
            int length = trailer.getInt();
            int magic = trailer.getInt();
            if (magic == ENCRYPTED_MAGIC) {
                throw encrypted(file.name());
            }
            if (magic != MAGIC || length <= 0 || length > end) {
                throw new IOException("no footer");
            }
            if (length > MAX_BYTES) {
                throw DataLimits.exceeded(
                        file.name(), MAX_BYTES, "bytes of metadata", "write it with fewer row groups");
            }
            var footer = new ParquetFooter(file);
            Util.readFileMetaData(
                    footer.item.meter(ParquetPages.slice(channel, end - length, length)),
                    footer,
                    false,
                    null,
                    null,
                    length);
            if (footer.groups.stream().mapToLong(Group::rows).sum() < footer.declaredRows) {
                throw new IOException("row groups are missing");
            }
            long columns = footer.schema.stream()
                    .filter(field -> field.getNum_children() == 0)
                    .count();
            if (footer.groups.stream().anyMatch(group -> group.chunks.size() != columns)) {
                throw new IOException("the schema does not match the row groups");
            }
            return footer;
        }
    }

    @Override
    public void addRowGroup(RowGroup group) {
        item.reset();
        if (group.getColumns().stream().anyMatch(column -> column.isSetCrypto_metadata())) {
            throw encrypted(name);
        }
        rows.spend(group.getNum_rows());
        if (group.getNum_rows() > 0) {
            groups.add(new Group(
                    group.getNum_rows(),
                    group.getColumns().stream()
                            .map(column -> chunk(column.getMeta_data()))
                            .toList()));
        }
    }

    private Chunk chunk(ColumnMetaData column) {
        unpacked.spend(
                Math.max(column.getTotal_uncompressed_size(), column.getNum_values() * SpooledColumn.HEADER_BYTES));
        long dictionary = column.getDictionary_page_offset();
        long start = dictionary > 0 ? Math.min(dictionary, column.getData_page_offset()) : column.getData_page_offset();
        return new Chunk(start, column.getTotal_compressed_size(), column.getNum_values(), column.getCodec());
    }

    @Override
    public void setSchema(List<SchemaElement> elements) {
        schema.clear();
        schema.addAll(elements);
        item.reset();
    }

    @Override
    public void setNumRows(long count) {
        declaredRows = count;
    }

    @Override
    public void setFooterSigningKeyMetadata(byte[] unused) {}

    @Override
    public void setVersion(int unused) {}

    @Override
    public void setCreatedBy(String unused) {}

    @Override
    public void addKeyValueMetaData(KeyValue entry) {
        if ("ARROW:schema".equals(entry.getKey())) {
            arrowSchema = Optional.ofNullable(entry.getValue());
        }
        item.reset();
    }

    @Override
    public void setEncryptionAlgorithm(EncryptionAlgorithm algorithm) {
        throw encrypted(name);
    }

    private static DataException encrypted(String name) {
        return DataException.malformed(name + " is encrypted Parquet", "save it without encryption");
    }
}
