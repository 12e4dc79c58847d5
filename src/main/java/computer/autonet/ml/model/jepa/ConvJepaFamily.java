package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.util.Map;
import java.util.OptionalInt;

/** The family {@code conv-jepa}: a small convolutional encoder that learns by matching masked views of unlabelled images. */
public final class ConvJepaFamily extends EncoderFamily {
    public static final String NAME = "conv-jepa";

    private static final String WIDTH = "width";

    /** Gives two cells along a side. */
    private static final int MIN_IMAGE_SIDE = 5;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Design design(Request request) {
        return design(request, 128);
    }

    /** An encoder with embeddings of four times {@code width} values. */
    public Design design(Request request, int width) {
        Map<String, String> settings = Map.of(WIDTH, Integer.toString(width));
        return assemble(request, settings);
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return CpuFamily.schedule(8, exampleCount / solvers, 16, 120, 960, 4_000);
    }

    @Override
    public OptionalInt localSolvers() {
        return OptionalInt.of(1);
    }

    /** One solver's embeddings are as useful as those of three averaged ones after half of their steps. */
    @Override
    public Hyperparameters localDefaults(ModelManifest manifest, long exampleCount, int solvers) {
        return CpuFamily.schedule(8, exampleCount / 2, 16, 180, 1_440, 4_000);
    }

    @Override
    public void checkBatch(int batch) {
        if (batch == 1) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "conv-jepa tells the images of a batch apart, so it learns nothing with --batch 1",
                    "leave out --batch, or give at least 2");
        }
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var schema = new ExampleSchema(new ExampleSchema.Pixels(3, 9, 19), new ExampleSchema.Unlabelled());
        EncodedExamples examples = RandomExamples.of(schema, 3, 1);
        return new KnownAnswer(
                design(RandomExamples.request(examples, 0), 16),
                examples,
                "07a3a86da0862fd2a646351dbca76ce85d9086e273a1cce212a79d4b98bd97c6");
    }

    @Override
    EncoderModel model(ExampleSchema.Pixels image, ModelSettings settings, Backend backend) {
        if (Math.min(image.height(), image.width()) < MIN_IMAGE_SIDE) {
            throw tooSmall(image);
        }
        int width = settings.integer(WIDTH, 8, 256);
        if (width % 8 != 0) {
            throw ModelSettings.invalid("width is not a multiple of 8");
        }
        return new ConvJepaModel(new ConvJepaNetwork(image, width), new ImageViews(image), backend);
    }
}
