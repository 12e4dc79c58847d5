package computer.autonet.service.stored;

import computer.autonet.base.Bytes;
import computer.autonet.base.Tables;
import computer.autonet.port.market.MarketModel;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.serve.LoadedFunction;
import computer.autonet.service.serve.ServedModel;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** FILES-04: computes a batch with the weights that answer the live requests. */
public final class LocalBatchEngine implements BatchEngine {
    /** The store bounds the kept answers, so their own limit only has to be out of the way. */
    private static final int CACHE_GIBIBYTES = 1 << 16;

    /** Describing an encoder hashes its weights, which takes longer than a small batch. */
    private final Map<LoadedFunction, LoadedFunction.Description> descriptions = new ConcurrentHashMap<>();

    @Override
    public boolean buys() {
        return false;
    }

    @Override
    public boolean takesBatches(ServedModel model) {
        return true;
    }

    @Override
    public void run(Run run) {
        LoadedFunction function = Tables.at(run.model().functions(), run.endpoint());
        LoadedFunction.Description described = descriptions.computeIfAbsent(
                function, known -> known.description().get());
        var model = new JobModel(
                described.manifest(),
                described.id(),
                0,
                Optional.empty(),
                false,
                true,
                described::preprocessing,
                function::rows);
        var borrowed = new Borrowed(function.rows());
        try {
            new FileInference(model, run.request(), run.progress(), run.supervisor())
                    .runOn(
                            () -> borrowed,
                            function.pieceRows(),
                            CacheSettings.DEFAULTS.in(run.state()).limitedTo(CACHE_GIBIBYTES));
        } finally {
            borrowed.close();
        }
        run.written().accept(Optional.empty());
    }

    /** Closing it leaves the model open, and waits for the pieces that still use it. */
    private static final class Borrowed implements MarketModel {
        private final MarketModel model;
        private final Semaphore calls = new Semaphore(Integer.MAX_VALUE, true);
        private volatile boolean closed;

        Borrowed(MarketModel model) {
            this.model = model;
        }

        @Override
        public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
            calls.acquireUninterruptibly();
            try {
                if (closed) {
                    throw new CancellationException();
                }
                // The live requests' prefix cache has this name.
                return model.forBuyer("").answer(request, maxUnits, cancelled);
            } finally {
                calls.release();
            }
        }

        @Override
        public boolean batches() {
            return model.batches();
        }

        @Override
        public void close() {
            closed = true;
            calls.acquireUninterruptibly(Integer.MAX_VALUE);
            calls.release(Integer.MAX_VALUE);
        }
    }
}
