package computer.autonet.engine.work.training.timing;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.SolverDataSource;
import computer.autonet.engine.work.training.replay.ShardTraining;
import computer.autonet.ml.model.SampleModel;
import computer.autonet.ml.model.bert.BertFamily;
import computer.autonet.ml.model.bert.EncoderShape;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.testkit.TinyGrpo;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetSizeTest {
    @Test
    void device04ACheckerCountsTheRealLengthOfTheTextsThatItsCpuWouldReplay() {
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
        IntFunction<EncodedExamples> texts = length -> {
            EncodedExamples.Builder shard = EncodedExamples.builder(schema);
            shard.addTokens(new int[length], 0);
            shard.addTokens(new int[length], 1);
            return shard.build();
        };
        ModelManifest model = new BertFamily()
                .withRandomWeights(new EncoderShape(1, 4, 1, 4, 4, 32, 1e-12f), texts.apply(2), 1)
                .manifest();
        var plan = new TrainingPlan(model, 1, 10, 1, 1_000);
        var timer = new SoftmaxTrainer();
        timer.stepTime = Duration.ofSeconds(1);

        assertThat(Town.get(ShardTraining.duration(timer, plan, texts.apply(2))))
                .hasSeconds(10);
        assertThat(Town.get(ShardTraining.duration(timer, plan, texts.apply(32))))
                .isGreaterThan(Duration.ofSeconds(40));
    }

    @Test
    void work25TheEncodersPassesCountWhenSolversBringTheirOwnData() {
        EncodedExamples own = SampleModel.FROZEN_TEXT.examples(1).select(new int[30]);
        ModelManifest model = new BertFamily()
                .withRandomWeights(new EncoderShape(1, 4, 1, 4, 100, 12, 1e-12f), own, 0)
                .manifest();
        var plan = new TrainingPlan(model, 1, 10, 8, 1_000);
        var timing = new ModelTiming(Duration.ZERO, Duration.ofSeconds(1));

        var solver = new DutyTimes(plan, SolverDataSource.size(plan, Optional.of(own)), timing);
        var seat = new DutyTimes(plan, SolverDataSource.size(plan, Optional.empty()), timing);

        assertThat(solver.trainingMillis()).isEqualTo(30_000);
        assertThat(seat.trainingMillis()).isEqualTo(80_000);
    }

    @Test
    void grpo08ARareLevelWithLongPromptsDecidesTheTimeOfAStep(@TempDir Path folder) throws IOException {
        ModelManifest model = TinyGrpo.largestDigit(folder, true, 24).initial().manifest();
        EncodedExamples.Builder shard = EncodedExamples.builder(model.schema());
        for (int i = 0; i < 50; i++) {
            shard.addTask(new int[1], 1, "1");
        }
        shard.addTask(new int[((ExampleSchema.Tokens) model.schema().input()).maxLength()], 2, "1");

        DatasetSize.Costs costs = DatasetSize.costs(model, shard.build());

        assertThat(DatasetSize.of(List.of(costs), costs, false).stepFactor())
                .isEqualTo(costs.max())
                .isGreaterThan(1);
    }
}
