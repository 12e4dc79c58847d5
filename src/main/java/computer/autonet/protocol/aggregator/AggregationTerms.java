package computer.autonet.protocol.aggregator;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.Seat;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What is to be averaged, by whom, and who certifies it.
 *
 * @param updates those to average (SCORE-10); they weigh equally, in this order
 * @param certifiers the committee
 * @param reserves other coordinators, which join it if its model is disputed (AGG-07)
 * @param weights of each seat and each reserve in a dispute; empty if all weigh the same
 * @param aggregators in the drawn order; the first one that delivers is paid
 * @param sealMillis how long all have to compute the model and seal its name
 * @param openMillis how long they have to open it
 * @param challengeable whether the project needs to know who signed the model, and may replace an open job (CHAL-06)
 */
public record AggregationTerms(
        ProcessId project,
        ProcessId task,
        Hash reference,
        int round,
        Recipe recipe,
        List<Update> updates,
        List<Seat> certifiers,
        List<Identity> reserves,
        SortedMap<Identity, Amount> weights,
        List<Identity> aggregators,
        long sealMillis,
        long openMillis,
        boolean challengeable,
        Optional<Quorum> quorum) {
    public AggregationTerms {
        updates = List.copyOf(updates);
        certifiers = List.copyOf(certifiers);
        reserves = List.copyOf(reserves);
        weights = Tables.copyOf(weights);
        aggregators = List.copyOf(aggregators);
    }

    /** AGG-07: what a seat or a reserve weighs in a dispute. */
    Amount weight(Identity coordinator) {
        return weights.isEmpty() ? Amount.ofTokens(1) : Tables.at(weights, coordinator);
    }
}
