package computer.autonet.ml.device;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.model.llama.LlamaDecoder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;

/** A model on the CPU and on a device. */
record TwinModels(ModelManifest manifest, TrainableModel cpu, TrainableModel placed) {
    static TwinModels open(Device device, ModelFamily.Design design) {
        ModelManifest manifest = design.manifest();
        TrainableModel cpu = ModelFamily.named(manifest.family()).open(manifest, design.frozen(), 1);
        return new TwinModels(manifest, cpu, device.place(manifest, cpu));
    }

    TrainingPlan plan(int steps, int batch) {
        return new TrainingPlan(manifest, 1, steps, batch, 4_000, 1);
    }

    /** Compares the parameters, moments and loss of every step, and returns the trained parameters. */
    float[] assertSameSteps(float[] start, EncodedExamples examples, int steps, int batch) {
        TrainingPoint point = TrainingPoint.start(start);
        while (point.step() < steps) {
            TrainedSegment expected = cpu.advance(plan(steps, batch), point, examples);
            TrainedSegment actual = placed.advance(plan(steps, batch), point, examples);
            assertThat(expected.losses()[0]).isFinite();
            assertThat(actual.losses())
                    .as("loss of step %d of %s", point.step(), manifest.settings())
                    .isEqualTo(expected.losses());
            assertThat(actual.end().root())
                    .as("step %d of %s", point.step(), manifest.settings())
                    .isEqualTo(expected.end().root());
            point = expected.end();
        }
        assertThat(point.parameters()).isNotEqualTo(start);
        return point.parameters();
    }

    void assertSameEvaluation(float[] parameters, EncodedExamples examples) {
        Trainer.Measured expected = cpu.evaluate(parameters, examples);
        Trainer.Measured actual = placed.evaluate(parameters, examples);
        assertThat(actual.losses()).isEqualTo(expected.losses());
        assertThat(actual.predicted()).isEqualTo(expected.predicted());
    }

    /** Compares the logits of a decoder's first two tokens. */
    void assertSameLogits(float[] parameters, int[] tokens) {
        LlamaDecoder.Sequence expected = new LlamaDecoder(cpu, parameters).newSequence();
        LlamaDecoder.Sequence actual = new LlamaDecoder(placed, parameters).newSequence();
        for (int i = 0; i < 2; i++) {
            assertThat(actual.append(tokens[i])).isEqualTo(expected.append(tokens[i]));
        }
    }
}
