package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.Evaluator;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.Tank;
import computer.autonet.protocol.program.TrainedModel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ProgramInferenceTest {
    private static final Hash SELF = Hash.digest("program");

    /** A model that programs ask with these parameters. */
    private record Shelf(Bytes model) implements Evaluator.Shelf {
        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Optional.of(model)
                    .filter(content -> BlobId.of(content.toArray()).equals(id));
        }

        @Override
        public BlobId keep(Bytes content) {
            throw new AssertionError("a model leaves nothing behind");
        }
    }

    private static ProgramState asking(TrainedModel model) {
        var spawn = new Spawn(SELF, new BlobId(SELF), List.of(new Tag(TrainedModel.TAG, model.toString())), false);
        return new ProgramState(
                SELF,
                Optional.of(spawn),
                1,
                SELF,
                Tables.empty(),
                0,
                0,
                Tables.empty(),
                SELF,
                Optional.empty(),
                0,
                Optional.empty(),
                new Tank(0, 0, 0),
                Tables.empty(),
                Optional.empty());
    }

    /** An odd number of rows: pooling leaves the last one out. */
    @ParameterizedTest
    @EnumSource(ModelSpec.Architecture.class)
    void prog22AModelSaysToProgramsWhatItSaysToPeople(ModelSpec.Architecture architecture) throws IOException {
        var shape = new ModelSpec(architecture, 9, 8, 10);
        Trainer trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());
        float[] parameters = trainer.initial(shape, 7);
        var random = new SplittableRandom(1);
        float[] image = new float[shape.pixels()];
        for (int i = 0; i < image.length; i++) {
            image[i] = random.nextInt(17) / 16f;
        }
        Bytes blob = Bytes.of(Parameters.of(parameters).encode());
        var model = new TrainedModel(BlobId.of(blob.toArray()), architecture.label(), 9, 8, 10);
        var letter = new Letter(
                SELF,
                SELF,
                Optional.empty(),
                Bytes.EMPTY,
                List.of(new Tag("Action", "Infer")),
                Bytes.of(Arrays.toString(image).getBytes(StandardCharsets.UTF_8)),
                Optional.empty(),
                0,
                0);
        Letter read = ProgramInference.of(asking(model), letter).orElseThrow().read(new Shelf(blob));

        Trainer.Predicted expected = trainer.predict(shape, parameters, new float[][] {image})
                .toCompletableFuture()
                .join();
        assertThat(read.tag("Class")).contains(Integer.toString(expected.classes()[0]));
        JsonNode probabilities = new ObjectMapper().readTree(read.data().toArray());
        for (int i = 0; i < shape.classes(); i++) {
            assertThat(probabilities.get(i).asDouble()).isCloseTo(expected.probabilities()[0][i], within(1e-5));
        }
    }
}
