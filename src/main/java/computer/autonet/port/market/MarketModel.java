package computer.autonet.port.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.learning.Parameters;
import java.util.function.BooleanSupplier;

/**
 * A model as a function from a request's bytes to an answer's bytes, the same on every machine (MARKET-12). For one thread at a
 * time, unless it {@link #batches}.
 */
@FunctionalInterface
public interface MarketModel extends AutoCloseable {
    /** An output, and the units that may be charged for it. */
    record Output(Bytes bytes, int units) {}

    /** Opens a published model; it may block. */
    @FunctionalInterface
    interface Loader {
        MarketModel load(ModelDefinition definition, Parameters parameters, BlobSource blobs);
    }

    /** The request has no answer on any machine, or with MODEL_UNSUPPORTED none in this release. Failures of this machine are other exceptions. */
    final class InvalidRequestException extends CodedException {
        private static final long serialVersionUID = 1;

        public InvalidRequestException(String code, String problem, String remedy) {
            super(code, problem, remedy);
        }
    }

    /** Puts the model on its device, if it has one. Throws ENGINE_UNAVAILABLE if that cannot run or hold it (DEVICE-01). */
    default void prepare() {}

    /**
     * Computes an answer.
     *
     * @throws InvalidRequestException also if it could need more than {@code maxUnits}
     * @throws java.util.concurrent.CancellationException if it stopped because of {@code cancelled}
     */
    Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled);

    /**
     * Computes as much of an answer as it takes to judge an untrusted one. The result is the {@link #answer} if that has the {@code
     * claimed} bytes. Otherwise it has other bytes, and may be incomplete. No device computes it (DEVICE-08).
     */
    default Output recompute(Bytes request, int maxUnits, Bytes claimed, BooleanSupplier cancelled) {
        return answer(request, maxUnits, cancelled);
    }

    /** Whether {@link #recompute} is always faster than {@link #answer}, so that a check should wait for the claimed answer. */
    default boolean checksInOnePass() {
        return false;
    }

    /** Whether {@link #answer} may be called concurrently, and is faster that way. */
    default boolean batches() {
        return false;
    }

    /**
     * A view with the same answers, which may reuse work for earlier requests of an equal {@code buyer} and of nobody else. It
     * must not be closed.
     */
    default MarketModel forBuyer(String buyer) {
        return this;
    }

    @Override
    default void close() {}
}
