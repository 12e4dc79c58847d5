package computer.autonet.ml.model.jepa;

import computer.autonet.ml.model.CpuFamily;
import computer.autonet.ml.model.KnownAnswer;
import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import java.util.Map;

/** The family {@code jepa}: a small vision transformer that learns embeddings of unlabelled images. */
public final class JepaFamily extends EncoderFamily {
    public static final String NAME = "jepa";

    /** Patches along the longer side of an image. */
    private static final int MAX_GRID_SIDE = 8;

    /** A single pixel says too little beside its position. */
    private static final int MIN_PATCH_SIDE = 2;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Design design(Request request) {
        return design(request, 64, true);
    }

    /** An encoder with embeddings of {@code width} values. Leaving out the stop-gradient is an ablation that collapses it. */
    public Design design(Request request, int width, boolean stopGradient) {
        Map<String, String> settings = Map.of(
                "layers",
                "2",
                "width",
                Integer.toString(width),
                "heads",
                "4",
                "momentum",
                Float.toHexString(0.95f),
                "stop_gradient",
                stopGradient ? "1" : "0");
        return assemble(request, settings);
    }

    @Override
    public Hyperparameters defaults(ModelManifest manifest, long exampleCount, int solvers) {
        return CpuFamily.schedule(8, exampleCount / solvers, 16, 240, 960, 1_000);
    }

    @Override
    protected KnownAnswer knownAnswer() {
        var schema = new ExampleSchema(new ExampleSchema.Pixels(3, 7, 9), new ExampleSchema.Unlabelled());
        EncodedExamples examples = RandomExamples.of(schema, 3, 1);
        return new KnownAnswer(
                design(RandomExamples.request(examples, 0), 24, true),
                examples,
                "04d0f1e994719f49eb8d652c3d375953c5bd236e5854f29ffa7d5d34c1e2c2fa");
    }

    @Override
    EncoderModel model(ExampleSchema.Pixels image, ModelSettings settings, Backend backend) {
        var grid = new PatchGrid(
                image,
                Math.max(
                        MIN_PATCH_SIDE, (Math.max(image.height(), image.width()) + MAX_GRID_SIDE - 1) / MAX_GRID_SIDE));
        if (Math.min(grid.rows(), grid.columns()) < PatchMask.MIN_GRID_SIDE) {
            throw tooSmall(image);
        }
        var encoder = new PreNormTransformer(
                settings.integer("layers", 1, 8), settings.integer("width", 8, 256), settings.integer("heads", 1, 8));
        if (encoder.width() % 8 != 0 || encoder.width() % encoder.heads() != 0) {
            throw ModelSettings.invalid("width is not a multiple of 8 and of the heads");
        }
        return new JepaModel(
                new JepaNetwork(grid, encoder),
                settings.fraction("momentum"),
                settings.integer("stop_gradient", 0, 1) == 1,
                backend);
    }
}
