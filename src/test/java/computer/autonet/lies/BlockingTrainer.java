package computer.autonet.lies;

import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Trainer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.platform.commons.support.ReflectionSupport;

/** The real trainer, which finishes each job before it returns, so that computing takes no virtual time. */
final class BlockingTrainer {
    static final Trainer SHARED = of(DispatchingTrainer.withThreads(1));

    private static final AtomicInteger JOBS = new AtomicInteger();

    private BlockingTrainer() {}

    /** Its threads outlive a run, so they are not among those of the run's subject. */
    static boolean isBusy() {
        return JOBS.get() > 0;
    }

    /** Reads frozen weights straight from the world. An engine's own source would wait for the thread that the job blocks. */
    static Trainer in(SimulatedWorld world) {
        Trainer direct = SHARED.withBlobs(blob -> {
            synchronized (world) {
                return BlobSource.of(world.blobs.values()).read(blob);
            }
        });
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (proxy, method, arguments) ->
                        method.getName().equals("withBlobs") ? direct : method.invoke(direct, arguments));
    }

    private static Trainer of(Trainer real) {
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, (proxy, method, arguments) -> {
                    if (method.getName().endsWith("Time")) {
                        return CompletableFuture.completedFuture(Duration.ofNanos(1_000));
                    }
                    Object result =
                            ReflectionSupport.invokeMethod(method, real, arguments == null ? new Object[0] : arguments);
                    if (result instanceof CompletionStage<?> job) {
                        JOBS.incrementAndGet();
                        job.toCompletableFuture()
                                .handle((value, failure) -> true)
                                .join();
                        JOBS.decrementAndGet();
                    }
                    return result instanceof Trainer other ? of(other) : result;
                });
    }
}
