package computer.autonet.app.demo.adversary;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.law.Parameter;
import java.util.List;
import java.util.stream.IntStream;

/** {@link Behaviour#HUGE}: the same images over and over, one more than a held-out set may have. */
record HugeTruth(HoldoutSource supply) implements HoldoutSource {
    @Override
    public Examples truth(int round, int attempt, List<BlobId> revealed) {
        Examples honest = supply.truth(round, attempt, revealed);
        int tooMany = (int) Parameter.TRUTH_EXAMPLES.byDefault() + 1;
        return honest.select(
                IntStream.range(0, tooMany).map(i -> i % honest.count()).toArray());
    }
}
