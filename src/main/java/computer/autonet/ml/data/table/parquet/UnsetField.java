package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.node.NullNode;

/** A struct's field without a value. All rows of a column share one struct, so the original record may not have had the field. */
public final class UnsetField extends NullNode {
    private static final long serialVersionUID = 1L;

    static final UnsetField INSTANCE = new UnsetField();

    private UnsetField() {}
}
