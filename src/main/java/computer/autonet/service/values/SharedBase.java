package computer.autonet.service.values;

import computer.autonet.base.Bytes;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.MarketGenerator;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.CacheSettings;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobResult;
import computer.autonet.support.Cores;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One function of a pretrained model, which stays loaded on the CPU between jobs. Threads can share it. */
public final class SharedBase implements AutoCloseable {
    /** Twice the sequences that a language model computes at once. */
    private static final int PIECE_ROWS = 128;

    /** What selects the function. */
    public record Choice(Path source, Quantization quantization, EncoderUse use) {}

    private final JobModel model;
    private @Nullable MarketModel loaded;

    /** A cancelled job returns before its last piece has stopped, and that piece still needs the function. */
    private int borrowers;

    private boolean closed;

    /** Downloads the model if necessary. Its weights are loaded by the first job that computes a row. */
    public SharedBase(Choice choice, Consumer<String> progress) {
        model = JobModel.local(
                choice.source, choice.quantization, choice.use, EngineChoice.CPU, Cores.DEFAULT_THREADS, progress);
    }

    public JobModel model() {
        return model;
    }

    /** The stored size of its files. */
    public long bytes() {
        return model.function().stream()
                .flatMap(local -> local.function().blobs().stream())
                .mapToLong(BlobRef::size)
                .sum();
    }

    /** Gives the result of {@link FileInference#runHere(CacheSettings)}. */
    public JobResult run(FileRequest request, CacheSettings cache, Consumer<String> progress) {
        synchronized (this) {
            requireOpen();
        }
        return new FileInference(model, request, progress).runOn(this::borrow, PIECE_ROWS, cache);
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the model is closed");
        }
    }

    private synchronized MarketModel borrow() {
        if (loaded == null) {
            MarketModel plain = model.local().get();
            loaded = model.generates() ? MarketGenerator.extended(plain) : plain;
        }
        borrowers++;
        return new Borrowed(loaded);
    }

    private synchronized void giveBack() {
        borrowers--;
        freeIfUnused();
    }

    private synchronized void freeIfUnused() {
        if (closed && borrowers == 0) {
            Optional.ofNullable(loaded).ifPresent(MarketModel::close);
            loaded = null;
        }
    }

    /** Running jobs finish first. */
    @Override
    public synchronized void close() {
        closed = true;
        freeIfUnused();
    }

    private final class Borrowed implements MarketModel {
        private final MarketModel shared;

        Borrowed(MarketModel shared) {
            this.shared = shared;
        }

        @Override
        public Output answer(Bytes request, int maxUnits, BooleanSupplier cancelled) {
            if (shared.batches()) {
                return shared.forBuyer("local").answer(request, maxUnits, cancelled);
            }
            synchronized (shared) {
                return shared.answer(request, maxUnits, cancelled);
            }
        }

        @Override
        public boolean batches() {
            return shared.batches();
        }

        @Override
        public void close() {
            giveBack();
        }
    }
}
