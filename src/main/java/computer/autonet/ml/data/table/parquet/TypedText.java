package computer.autonet.ml.data.table.parquet;

import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.ml.data.table.CellType;

/** A value in a record: the text of a cell, and its type. */
public final class TypedText extends TextNode {
    private static final long serialVersionUID = 1L;

    private final CellType cellType;
    private final boolean json;

    TypedText(CellType cellType, String text) {
        this(cellType, text, false);
    }

    private TypedText(CellType cellType, String text, boolean json) {
        super(text);
        this.json = json;
        this.cellType = cellType;
    }

    static TypedText ofJson(String text) {
        return new TypedText(CellType.STRING, text, true);
    }

    /** Whether its column has Parquet's JSON type. */
    public boolean isJson() {
        return json;
    }

    public CellType cellType() {
        return cellType;
    }
}
