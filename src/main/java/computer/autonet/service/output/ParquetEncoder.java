package computer.autonet.service.output;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.parquet.format.ColumnChunk;
import org.apache.parquet.format.ColumnMetaData;
import org.apache.parquet.format.CompressionCodec;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.ListType;
import org.apache.parquet.format.LogicalType;
import org.apache.parquet.format.RowGroup;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.format.StringType;
import org.apache.parquet.format.Type;
import org.apache.parquet.format.Util;
import org.jspecify.annotations.Nullable;

/**
 * Writes Parquet, with one row group in memory. It does not compress, because vectors do not shrink and a compressor's bytes change
 * with its version. Nested values are split into leaf columns as in Dremel (Melnik et al., 2010). The library's own file writer is
 * not used, because it needs Hadoop.
 */
final class ParquetEncoder implements RowEncoder {
    private static final int GROUP_BYTES = 8 << 20;
    private static final byte[] MAGIC = "PAR1".getBytes(US_ASCII);

    /** A column with the leaves below it. {@code depth} counts the lists around it. */
    private record Node(ResultColumn column, List<Node> children, List<ParquetColumn> leaves, int depth) {}

    /** A written row group, with the size and the number of entries of each leaf. */
    private record Group(long rows, long start, long[] bytes, long[] entries) {}

    private static final class CountingOutput extends FilterOutputStream {
        long count;

        CountingOutput(OutputStream out) {
            super(out);
        }

        @Override
        public void write(int value) throws IOException {
            out.write(value);
            count++;
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            out.write(bytes, from, length);
            count += length;
        }
    }

    private final CountingOutput out;
    private final ResultSchema schema;
    private final List<SchemaElement> elements = new ArrayList<>();
    private final List<ParquetColumn> leaves = new ArrayList<>();
    private final List<Node> roots = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private long openRows;

    ParquetEncoder(OutputStream out, ResultSchema schema) throws IOException {
        this.out = new CountingOutput(out);
        this.schema = schema;
        elements.add(
                new SchemaElement("schema").setNum_children(schema.columns().size()));
        schema.columns().forEach(column -> roots.add(declare(column, List.of(column.name()), 0)));
        this.out.write(MAGIC);
    }

    /** Every column is optional, and a list has Parquet's three levels. */
    private Node declare(ResultColumn column, List<String> path, int depth) {
        var element = new SchemaElement(path.get(path.size() - 1)).setRepetition_type(FieldRepetitionType.OPTIONAL);
        elements.add(element);
        int firstLeaf = leaves.size();
        List<Node> children = new ArrayList<>();
        switch (column.type()) {
            case STRUCT -> {
                element.setNum_children(column.fields().size());
                column.fields().forEach(field -> children.add(declare(field, below(path, field.name()), depth)));
            }
            case LIST, VECTOR -> {
                element.setNum_children(1)
                        .setConverted_type(ConvertedType.LIST)
                        .setLogicalType(LogicalType.LIST(new ListType()));
                elements.add(new SchemaElement("list")
                        .setRepetition_type(FieldRepetitionType.REPEATED)
                        .setNum_children(1));
                ResultColumn item = column.fields().stream().findFirst().orElse(ResultColumn.float32(""));
                children.add(declare(item, below(below(path, "list"), "element"), depth + 1));
            }
            case TEXT, JSON ->
                element.setType(Type.BYTE_ARRAY)
                        .setConverted_type(ConvertedType.UTF8)
                        .setLogicalType(LogicalType.STRING(new StringType()));
            case INTEGER -> element.setType(Type.INT64);
            case FLOAT32 -> element.setType(Type.FLOAT);
            case FLOAT64 -> element.setType(Type.DOUBLE);
            case BOOL -> element.setType(Type.BOOLEAN);
        }
        if (element.isSetType()) {
            leaves.add(new ParquetColumn(path, element.getType(), depth > 0));
        }
        return new Node(column, children, List.copyOf(leaves.subList(firstLeaf, leaves.size())), depth);
    }

    private static List<String> below(List<String> path, String name) {
        return Stream.concat(path.stream(), Stream.of(name)).toList();
    }

    @Override
    public void add(ResultRow row) throws IOException {
        List<@Nullable Object> cells = schema.cells(row);
        for (int i = 0; i < roots.size(); i++) {
            add(roots.get(i), cells.get(i), 0, 0);
        }
        openRows++;
        if (leaves.stream().mapToLong(ParquetColumn::bytes).sum() >= GROUP_BYTES) {
            writeGroup();
        }
    }

    /** {@code definition} is the level of the node's parent. */
    private static void add(Node node, @Nullable Object cell, int repetition, int definition) throws IOException {
        if (cell == null) {
            node.leaves.forEach(leaf -> leaf.addMissing(repetition, definition));
        } else if (cell instanceof float[] vector && vector.length > 0) {
            node.leaves.get(0).addFloats(vector, repetition, node.depth + 1, definition + 3);
        } else if (cell instanceof float[] || cell.equals(List.of())) {
            node.leaves.forEach(leaf -> leaf.addMissing(repetition, definition + 1));
        } else if (cell instanceof List<?> items) {
            for (int i = 0; i < items.size(); i++) {
                if (node.column.type() == ResultColumn.Type.STRUCT) {
                    add(node.children.get(i), items.get(i), repetition, definition + 1);
                } else {
                    add(node.children.get(0), items.get(i), i == 0 ? repetition : node.depth + 1, definition + 2);
                }
            }
        } else {
            Object value = node.column.type() == ResultColumn.Type.JSON
                    ? new String(JsonLinesEncoder.bytes(node.column.toJson(cell)), UTF_8)
                    : cell;
            node.leaves.get(0).add(value, repetition, definition + 1);
        }
    }

    private void writeGroup() throws IOException {
        var group = new Group(openRows, out.count, new long[leaves.size()], new long[leaves.size()]);
        for (int i = 0; i < leaves.size(); i++) {
            group.entries[i] = leaves.get(i).count();
            group.bytes[i] = leaves.get(i).writePage(out);
        }
        groups.add(group);
        openRows = 0;
    }

    @Override
    public void finish() throws IOException {
        if (openRows > 0) {
            writeGroup();
        }
        // The library's objects take far more memory than a Group, so each exists only while it is written.
        List<RowGroup> described = new AbstractList<>() {
            @Override
            public RowGroup get(int index) {
                return describe(groups.get(index));
            }

            @Override
            public int size() {
                return groups.size();
            }
        };
        long start = out.count;
        long rows = groups.stream().mapToLong(Group::rows).sum();
        Util.writeFileMetaData(new FileMetaData(1, elements, rows, described).setCreated_by("autonet"), out);
        out.write(ParquetColumn.littleEndian(Integer.BYTES)
                .putInt(Math.toIntExact(out.count - start))
                .array());
        out.write(MAGIC);
    }

    private RowGroup describe(Group group) {
        List<ColumnChunk> chunks = new ArrayList<>();
        long offset = group.start;
        for (int i = 0; i < leaves.size(); i++) {
            chunks.add(new ColumnChunk(0)
                    .setMeta_data(new ColumnMetaData(
                            leaves.get(i).type,
                            List.of(Encoding.PLAIN, Encoding.RLE),
                            leaves.get(i).path,
                            CompressionCodec.UNCOMPRESSED,
                            group.entries[i],
                            group.bytes[i],
                            group.bytes[i],
                            offset)));
            offset += group.bytes[i];
        }
        return new RowGroup(chunks, LongStream.of(group.bytes).sum(), group.rows);
    }
}
