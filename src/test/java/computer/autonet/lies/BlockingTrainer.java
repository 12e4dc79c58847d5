package computer.autonet.lies;

import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.Trainer;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.platform.commons.support.ReflectionSupport;

/** The real trainer, which finishes each job before it returns, so that computing takes no virtual time. */
final class BlockingTrainer {
    static final Trainer SHARED = of(DispatchingTrainer.withThreads(1));

    private BlockingTrainer() {}

    private static Trainer of(Trainer real) {
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, (proxy, method, arguments) -> {
                    if (method.getName().endsWith("Time")) {
                        return CompletableFuture.completedFuture(Duration.ofNanos(1_000));
                    }
                    Object result =
                            ReflectionSupport.invokeMethod(method, real, arguments == null ? new Object[0] : arguments);
                    if (result instanceof CompletionStage<?> job) {
                        job.toCompletableFuture()
                                .handle((value, failure) -> true)
                                .join();
                    }
                    return result instanceof Trainer other ? of(other) : result;
                });
    }
}
