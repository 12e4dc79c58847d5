package computer.autonet.ml.training.djl;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.ModelKind;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.PageStore;
import computer.autonet.ml.tensor.cpu.HeapPages;
import computer.autonet.port.training.DeviceFootprint;
import java.lang.ref.Cleaner;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Function;

/** Runs passes on PyTorch, on DJL's default device. A constant that is used twice stays there until it is garbage collected. */
public final class DjlBackend implements Backend {
    /** Keeps the cleaner from closing an array during a pass. */
    private static final Object LOCK = new Object();

    private static final Cleaner CLEANER = Cleaner.create();

    private final NDManager manager;
    private final int threads;

    /** Empty for a constant that was used once, such as a batch of inputs. */
    private final Map<FloatMatrix, Optional<NDArray>> constants = new WeakHashMap<>();

    public DjlBackend(int threads) {
        this.threads = threads;
        manager = TorchLibrary.load(TorchLibrary.defaultCache(), threads).newBaseManager();
    }

    @Override
    public <R> R run(Function<Ops<?>, R> pass) {
        synchronized (LOCK) {
            return TorchLibrary.exclusively(threads, () -> {
                try (var ops = new DjlOps(this::resident)) {
                    return pass.apply(ops);
                }
            });
        }
    }

    @Override
    public String name() {
        return "DJL";
    }

    @Override
    public boolean supports(ModelKind workload) {
        return workload != ModelKind.QUANTIZED_TEXT;
    }

    @Override
    public PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
        return new HeapPages(shape, threads);
    }

    private Optional<NDArray> resident(FloatMatrix values) {
        return constants.merge(values, Optional.empty(), (kept, none) -> kept.or(() -> Optional.of(upload(values))));
    }

    private NDArray upload(FloatMatrix values) {
        NDArray array = manager.create(values.values(), new Shape(values.rows(), values.columns()));
        CLEANER.register(values, () -> {
            synchronized (LOCK) {
                array.close();
            }
        });
        return array;
    }
}
