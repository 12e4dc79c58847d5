package computer.autonet.service.work;

import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.stream.Stream;

/** A model's label and columns, cut to the limits of a bounty's listing. */
public record ListedColumns(String label, List<String> columns) {
    public static ListedColumns of(Preprocessing model) {
        return new ListedColumns(
                shortened(model.target().column()),
                model.input().columns().stream()
                        .limit(BountyTerms.MAX_COLUMNS)
                        .map(ListedColumns::shortened)
                        .toList());
    }

    private static String shortened(String column) {
        return column.length() <= BountyTerms.MAX_NAME
                ? column
                : column.substring(0, column.offsetByCodePoints(BountyTerms.MAX_NAME, -1)) + "…";
    }

    /** An owner could list harmless columns, and have its model read others from a holder's file. */
    void requireListedIn(BountyTerms bounty) {
        Stream.concat(
                        Stream.of(label).filter(name -> !name.equals(bounty.label())),
                        columns.stream().filter(name -> !bounty.columns().contains(name)))
                .findFirst()
                .ifPresent(name -> {
                    throw new UserError(
                            "DATA_MISMATCH",
                            "the bounty's model uses the column " + Cells.quote(name) + ", contrary to its listing",
                            "join another bounty");
                });
    }
}
