package computer.autonet.app.aging;

import computer.autonet.client.Timer;
import computer.autonet.port.training.Trainer;
import computer.autonet.service.train.plan.TinyOrders;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Runs a real trainer to completion within one event, and delivers its result after a fixed virtual time. */
final class VirtualTrainer {
    private static final long JOB_MILLIS = 200;

    private VirtualTrainer() {}

    /** @param real must already have its source of blobs */
    static Trainer of(Trainer real, Timer timer) {
        return (Trainer) Proxy.newProxyInstance(
                Trainer.class.getClassLoader(),
                new Class<?>[] {Trainer.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "withBlobs" -> proxy;
                    case "exampleTime" -> CompletableFuture.completedFuture(Duration.ZERO);
                    case "stepTime" -> CompletableFuture.completedFuture(TinyOrders.STEP_TIME);
                    default -> delayed(method.invoke(real, arguments), timer);
                });
    }

    private static Object delayed(Object result, Timer timer) {
        if (!(result instanceof CompletionStage<?> job)) {
            return result;
        }
        job.handle((value, failure) -> true).toCompletableFuture().join();
        return job.whenCompleteAsync((value, failure) -> {}, timer.after(JOB_MILLIS));
    }
}
