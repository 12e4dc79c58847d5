package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class CachingTrainerTest {
    private static final ModelSpec MODEL = new ModelSpec(ModelSpec.Architecture.MLP, 4, 4, 4);
    private static final TrainingPlan PLAN = new TrainingPlan(MODEL, 7, 5, 2, 1_000);

    private final SoftmaxTrainer real = new SoftmaxTrainer();
    private final float[] base = real.initial(MODEL, 1);

    /** Completed by the test, in the order of the calls. */
    private final List<CompletableFuture<Trainer.Trained>> asked = new ArrayList<>();

    private final CachingTrainer trainer = new CachingTrainer((Trainer) Proxy.newProxyInstance(
            Trainer.class.getClassLoader(), new Class<?>[] {Trainer.class}, (proxy, method, arguments) -> {
                if (method.getName().equals("train")) {
                    var run = new CompletableFuture<Trainer.Trained>();
                    asked.add(run);
                    return run;
                }
                try {
                    return method.invoke(real, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            }));

    private static Examples examples(int label) {
        return GreyImages.of(4, 4, 4, 1, new byte[] {(byte) label}, new byte[16]);
    }

    private Trainer.Trained outcome() throws Exception {
        return real.train(PLAN, base, examples(1)).toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void work18TheSameTrainingRunsOnceAndEachAskerGetsItsOwnArray() throws Exception {
        var first = trainer.train(PLAN, base, examples(1)).toCompletableFuture();
        var second = trainer.train(PLAN, base.clone(), examples(1)).toCompletableFuture();
        assertThat(asked).as("while it runs").hasSize(1);
        Trainer.Trained outcome = outcome();
        asked.get(0).complete(outcome);
        float[] mine = first.get(10, TimeUnit.SECONDS).parameters();
        mine[0] += 1;
        assertThat(second.get(10, TimeUnit.SECONDS).parameters()).isEqualTo(outcome.parameters());
        assertThat(trainer.train(PLAN, base, examples(1))
                        .toCompletableFuture()
                        .get(10, TimeUnit.SECONDS)
                        .parameters())
                .isEqualTo(outcome.parameters());
        assertThat(asked).as("afterwards, too").hasSize(1);
    }

    @Test
    void work18AnotherBaseOrderOrSetIsAnotherTraining() {
        trainer.train(PLAN, base, examples(1));
        trainer.train(PLAN.withSeed(8), base, examples(1));
        trainer.train(PLAN, base, examples(2));
        float[] other = base.clone();
        other[3] += 1;
        trainer.train(PLAN, other, examples(1));
        assertThat(asked).hasSize(4);
    }

    @Test
    void work18WhatOneAskerHasCancelledRunsAgainForTheOthers() throws Exception {
        var first = trainer.train(PLAN, base, examples(1)).toCompletableFuture();
        var second = trainer.train(PLAN, base, examples(1)).toCompletableFuture();
        asked.get(0).completeExceptionally(new IllegalStateException("cancelled"));
        assertThat(first).isCompletedExceptionally();
        assertThat(asked).hasSize(2);
        Trainer.Trained outcome = outcome();
        asked.get(1).complete(outcome);
        assertThat(second.get(10, TimeUnit.SECONDS).parameters()).isEqualTo(outcome.parameters());
    }
}
