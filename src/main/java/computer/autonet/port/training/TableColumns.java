package computer.autonet.port.training;

import java.util.List;

/** The columns that a table model reads, and the one that it predicts. */
public record TableColumns(List<Column> inputs, String target) {
    /**
     * @param categories empty for numbers, dates and hashed categories
     * @param example a number or date as the training data would spell it; empty for categories
     */
    public record Column(String name, List<String> categories, String example) {}
}
