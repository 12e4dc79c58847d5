package computer.autonet.protocol.solver;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import java.util.ArrayList;
import java.util.List;

/**
 * A provider's reputation across markets (SOLV-06, SOLV-07).
 *
 * @param fees the validators' fees that were withheld from its earnings. They measure the record's length, because a provider that buys
 *     from itself gets everything else back.
 * @param convictions one row per court, in the order of the courts' first rulings
 * @param overflowed whether a further court has convicted it, for which there was no row
 */
public record ProviderRecord(Amount fees, List<ProviderConviction> convictions, boolean overflowed) {
    public static final ProviderRecord NONE = new ProviderRecord(Amount.ZERO, List.of(), false);

    /** Keeps a record below 2 kB. */
    public static final int MAX_COURTS = 16;

    public ProviderRecord {
        convictions = List.copyOf(convictions);
    }

    /** An overflowed record counts for every court. Otherwise a provider could fill the rows at courts of its own, and hide a real ruling. */
    public boolean isConvictedBy(ProcessId court) {
        return overflowed || convictions.stream().anyMatch(row -> row.court().equals(court));
    }

    ProviderRecord plus(Amount fee) {
        // A record may outgrow the supply, and must not overflow.
        return new ProviderRecord(
                fees.units().add(fee.units()).bitLength() > Amount.MAX_BITS ? fees : fees.plus(fee),
                convictions,
                overflowed);
    }

    ProviderRecord plus(ProviderConviction latest) {
        var rows = new ArrayList<>(convictions);
        int index = rows.stream().map(ProviderConviction::court).toList().indexOf(latest.court());
        if (index >= 0) {
            long count = rows.get(index).count() + latest.count();
            rows.set(
                    index,
                    new ProviderConviction(
                            latest.court(), count, latest.market(), latest.request(), latest.atMillis()));
        } else if (rows.size() < MAX_COURTS) {
            rows.add(latest);
        } else {
            return new ProviderRecord(fees, convictions, true);
        }
        return new ProviderRecord(fees, rows, overflowed);
    }
}
