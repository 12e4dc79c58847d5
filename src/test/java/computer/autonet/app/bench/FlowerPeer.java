package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.model.CpuModel;
import computer.autonet.ml.model.TableInputs;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainableModel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Trains a federation's model again with Flower's SecAgg+: the same encoded rows, initial parameters, rounds and steps. */
final class FlowerPeer {
    private static final String SCRIPT = "flower_peer.py";
    private static final String SETTING = "AUTONET_FLOWER_PYTHON";
    private static final String ENVIRONMENT = ".cache/autonet/flower";

    private FlowerPeer() {}

    /** Empty, with a message, if Flower is not installed. */
    static Optional<PyTorchPeer> start(Path scratch, SavedModel model, AdultMembers.Split split, int threshold)
            throws IOException {
        writeJob(Files.createDirectories(scratch.resolve("flower")), model, split, threshold);
        String python = System.getenv()
                .getOrDefault(
                        SETTING,
                        Path.of(System.getProperty("user.home"), ENVIRONMENT, "bin/python")
                                .toString());
        try {
            return Optional.of(PyTorchPeer.start(python, scratch, SCRIPT));
        } catch (IOException e) {
            System.err.println("no comparison with Flower: " + e.getMessage() + "; run python3 -m venv ~/" + ENVIRONMENT
                    + " && ~/" + ENVIRONMENT + "/bin/pip install flwr==1.42.0, or set " + SETTING);
            return Optional.empty();
        }
    }

    private static void writeJob(Path folder, SavedModel model, AdultMembers.Split split, int threshold)
            throws IOException {
        int members = split.members().size();
        long rows = 0;
        int largest = 0;
        try (var importer = new DataImporter(ReadOptions.DEFAULTS, line -> {})) {
            Function<Path, EncodedExamples> encode =
                    file -> importer.whole(importer.analyze(file, model.preprocessing()));
            for (int i = 0; i < members; i++) {
                EncodedExamples own = encode.apply(split.members().get(i));
                // A member holds out a tenth of its rows, evenly spread because its file is sorted by age.
                int[] training = IntStream.range(0, own.count())
                        .filter(row -> row % 10 != 0)
                        .toArray();
                write(folder.resolve("member-" + i + ".f32"), dense(own, training));
                rows += training.length;
                largest = Math.max(largest, training.length);
            }
            EncodedExamples test = encode.apply(split.test());
            write(
                    folder.resolve("test.f32"),
                    dense(test, IntStream.range(0, test.count()).toArray()));
        }
        var opened = (CpuModel) model.open(1);
        write(folder.resolve("initial.f32"), opened.initial(1));
        ModelFamily.Hyperparameters recipe = new MlpFamily().defaults(model.manifest(), rows, members);
        JSON.writeValue(
                folder.resolve("job.json").toFile(),
                Map.of(
                        "members", members,
                        "threshold", threshold,
                        "maxRows", largest,
                        "inputs", opened.tensors().get(0).shape().get(1),
                        "shapes",
                                opened.tensors().stream()
                                        .map(TrainableModel.TensorShape::shape)
                                        .toList(),
                        "rounds", recipe.rounds(),
                        "steps", recipe.steps(),
                        "batch", recipe.batch(),
                        "rate", recipe.learningRateMicros() / 1e6,
                        "penalty", opened.penalty()));
    }

    /** These rows, each as its inputs followed by its class. */
    private static float[] dense(EncodedExamples examples, int[] rows) {
        ExampleSchema.Features features =
                examples.schema().input().featurePart().orElseThrow();
        int width = TableInputs.width(features);
        float[] table = new float[rows.length * (width + 1)];
        for (int row = 0; row < rows.length; row++) {
            float[] inputs = TableInputs.oneHot(features, width, examples, new int[] {rows[row]})
                    .values();
            System.arraycopy(inputs, 0, table, row * (width + 1), width);
            table[row * (width + 1) + width] = (float) examples.label(rows[row]);
        }
        return table;
    }

    private static void write(Path file, float[] values) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * values.length).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asFloatBuffer().put(values);
        Files.write(file, bytes.array());
    }
}
