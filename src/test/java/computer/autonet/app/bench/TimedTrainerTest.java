package computer.autonet.app.bench;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.TimedTrainer.Work;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainingPlan;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** To whom time is charged that training takes, by a clock that goes on by a second each time that it is read. */
class TimedTrainerTest {
    private static final int SIDE = 4;
    private static final long SECOND = 1_000;

    private final AtomicLong now = new AtomicLong();
    private final TimedTrainer trainer = new TimedTrainer(new NoTraining(), () -> now.addAndGet(SECOND));

    private long busy(Work work) {
        return trainer.busyMillis(work, 0, now.get());
    }

    @Test
    void aTrainingThatWasDoneBeforeCountsAsRepeated() {
        var model = new ModelSpec(ModelSpec.Architecture.MLP, SIDE, SIDE, 2);
        Examples examples = GreyImages.of(SIDE, SIDE, 2, 1, new byte[1], new byte[SIDE * SIDE]);
        float[] base = trainer.initial(model, 1);
        TrainingPlan plan = TrainingPlan.standard(model, 1);

        trainer.train(plan, base, examples);
        trainer.train(plan.withSeed(2), base, examples);
        assertThat(busy(Work.TRAINING)).isEqualTo(2 * SECOND);
        assertThat(busy(Work.REPEATING)).isZero();

        trainer.train(plan, base, examples);
        trainer.measure(model, base, examples);
        assertThat(busy(Work.TRAINING)).isEqualTo(2 * SECOND);
        assertThat(busy(Work.REPEATING)).isEqualTo(SECOND);
        assertThat(busy(Work.MEASURING)).isEqualTo(SECOND);
        assertThat(trainer.busyMillis(Work.MEASURING, 0, now.get() - SECOND / 4))
                .as("what is in the time that is asked for")
                .isEqualTo(SECOND - SECOND / 4);
    }
}
