package computer.autonet.protocol.sim;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Trainer;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.platform.commons.support.ReflectionSupport;

/** A real text encoder with frozen weights and LoRA adapters, small enough for simulations. Its manifest declares texts of two tokens. */
final class TinyEncoder {
    static final int MAX_LENGTH = 32;

    private static final ExampleSchema SCHEMA =
            new ExampleSchema(new ExampleSchema.Tokens(4, MAX_LENGTH), new ExampleSchema.Classes(2));
    private static final ModelFamily.Design DESIGN =
            new BertFamily().withRandomWeights(new EncoderShape(1, 4, 1, 4, 4, MAX_LENGTH, 1e-12f), texts(2), 1);
    private static final Trainer TRAINER = new DispatchingTrainer(new SoftmaxTrainer(), 1)
            .withBlobs(BlobSource.of(DESIGN.frozen().values()));

    private TinyEncoder() {}

    static EncodedExamples texts(int length) {
        EncodedExamples.Builder texts = EncodedExamples.builder(SCHEMA);
        for (int word = 0; word < 4; word++) {
            int[] ids = new int[length];
            Arrays.fill(ids, word);
            texts.addTokens(ids, word % 2);
        }
        return texts.build();
    }

    /** Makes it the workshop's model, and uploads its frozen weights. */
    static void install(OwnerDataWorkshop workshop) {
        workshop.model = DESIGN.manifest();
        workshop.validation = texts(2);
        workshop.shards.replaceAll(images -> texts(2));
        installTrainer(workshop);
    }

    /** Gives every machine the real trainer, which runs any family. */
    static void installTrainer(OwnerDataWorkshop workshop) {
        DESIGN.frozen()
                .values()
                .forEach(weights -> workshop.blobs.put(BlobId.of(weights).hash(), weights));
        for (Machine machine : workshop.machines) {
            machine.otherTrainer = Optional.of(onVirtualTime(BlobSource.of(List.of())));
            machine.crash(0);
        }
    }

    /** Needs the frozen weights for every call, computes while virtual time stands still, and reports one second per step. */
    static Trainer onVirtualTime(BlobSource source) {
        InvocationHandler handler = (proxy, method, arguments) -> switch (method.getName()) {
            case "withBlobs" -> onVirtualTime((BlobSource) arguments[0]);
            case "exampleTime" -> CompletableFuture.completedFuture(Duration.ZERO);
            case "stepTime" -> CompletableFuture.completedFuture(Duration.ofSeconds(1));
            default ->
                method.getReturnType() == CompletionStage.class
                        ? source.readAll(DESIGN.manifest().frozen())
                                .thenApply(weights -> ((CompletionStage<?>)
                                                ReflectionSupport.invokeMethod(method, TRAINER, arguments))
                                        .toCompletableFuture()
                                        .join())
                        : method.invoke(TRAINER, arguments);
        };
        return (Trainer)
                Proxy.newProxyInstance(Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, handler);
    }
}
