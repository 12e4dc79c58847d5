package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.port.federation.SecureSums;
import java.util.function.Supplier;

/** The sums of a member that trains alone: each total is its own vector. */
public final class SingleMemberSums implements SecureSums {
    @Override
    public Quorum quorum() {
        return new Quorum(1, 1, 0);
    }

    @Override
    public int maxLength() {
        return Integer.MAX_VALUE;
    }

    /** Nothing is shared, so the split needs no secret. */
    @Override
    public byte[] localSecret() {
        return new byte[Hash.SIZE];
    }

    @Override
    public long[] sum(Request request, Supplier<long[]> contribution) {
        Cancellation.check();
        return contribution.get();
    }
}
