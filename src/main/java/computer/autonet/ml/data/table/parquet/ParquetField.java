package computer.autonet.ml.data.table.parquet;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataLimits;
import computer.autonet.ml.data.table.Cells;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.apache.parquet.column.ColumnDescriptor;
import org.apache.parquet.format.ConvertedType;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type.Repetition;

/**
 * A node of a schema. Each leaf is a stored column.
 *
 * @param definition the definition level from which this field is present
 * @param repetition the repetition level at which it repeats
 * @param firstLeaf the index of its first column
 * @param endLeaf the index after its last column
 */
record ParquetField(
        SchemaElement element,
        int definition,
        int repetition,
        List<ParquetField> children,
        int firstLeaf,
        int endLeaf) {
    /** Builds the tree from its depth-first listing, and collects its leaves. */
    static ParquetField root(String file, List<SchemaElement> schema, List<ParquetField> leaves) {
        return parse(file, schema.iterator(), leaves, 0, 0, 0);
    }

    private static ParquetField parse(
            String file,
            Iterator<SchemaElement> schema,
            List<ParquetField> leaves,
            int depth,
            int optional,
            int repeated) {
        if (depth > DataLimits.MAX_NESTING) {
            throw DataLimits.exceeded(file, DataLimits.MAX_NESTING, "levels of nested fields", "flatten them");
        }
        if (leaves.size() == DataLimits.MAX_COLUMNS) {
            throw DataLimits.exceeded(file, DataLimits.MAX_COLUMNS, "columns", "remove some columns");
        }
        SchemaElement element = schema.next();
        int definition = optional + (depth > 0 && element.getRepetition_type() != FieldRepetitionType.REQUIRED ? 1 : 0);
        int repetition = repeated + (depth > 0 && element.getRepetition_type() == FieldRepetitionType.REPEATED ? 1 : 0);
        int first = leaves.size();
        List<ParquetField> children = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (int i = 0; i < element.getNum_children(); i++) {
            ParquetField child = parse(file, schema, leaves, depth + 1, definition, repetition);
            if (!names.add(child.name())) {
                throw DataException.malformed(
                        file + " has two columns called " + Cells.quote(child.name()), "rename one of them");
            }
            children.add(child);
        }
        var field =
                new ParquetField(element, definition, repetition, children, first, Math.max(first + 1, leaves.size()));
        if (children.isEmpty()) {
            leaves.add(field);
        }
        return field;
    }

    String name() {
        return element.getName();
    }

    boolean isRepeated() {
        return repetition > 0 && element.getRepetition_type() == FieldRepetitionType.REPEATED;
    }

    private boolean wrapsRepeatedField() {
        return children.size() == 1 && children.get(0).isRepeated();
    }

    boolean isList() {
        return wrapsRepeatedField()
                && (element.getConverted_type() == ConvertedType.LIST
                        || element.isSetLogicalType()
                                && element.getLogicalType().isSetLIST());
    }

    boolean isMap() {
        return wrapsRepeatedField()
                && children.get(0).children.size() == 2
                && (element.getConverted_type() == ConvertedType.MAP
                        || element.getConverted_type() == ConvertedType.MAP_KEY_VALUE
                        || element.isSetLogicalType()
                                && element.getLogicalType().isSetMAP());
    }

    boolean isJson() {
        return element.getConverted_type() == ConvertedType.JSON
                || (element.isSetLogicalType() && element.getLogicalType().isSetJSON());
    }

    /** Whether this repeated child of a list only wraps the element. In the older two-level form it is the element. */
    boolean wrapsElement() {
        return children.size() == 1 && !wrapsRepeatedField() && !name().equals("array") && !name().endsWith("_tuple");
    }

    ColumnDescriptor descriptor() {
        String physical = element.getType().name();
        var type = new PrimitiveType(
                Repetition.OPTIONAL,
                physical.equals("BYTE_ARRAY") ? PrimitiveTypeName.BINARY : PrimitiveTypeName.valueOf(physical),
                element.getType_length(),
                name());
        return new ColumnDescriptor(new String[] {name()}, type, repetition, definition);
    }
}
