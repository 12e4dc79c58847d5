package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.ml.data.table.CellType;

/** A value in a record: the text of a cell, and its type. */
public final class TypedText extends TextNode {
    private static final long serialVersionUID = 1L;

    private final CellType cellType;

    TypedText(CellType cellType, String text) {
        super(text);
        this.cellType = cellType;
    }

    public CellType cellType() {
        return cellType;
    }
}
