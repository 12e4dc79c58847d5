package computer.autonet.ml.hub;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.image.PixelGrid;
import computer.autonet.ml.data.image.Resampling;
import computer.autonet.ml.model.ConfigFile;
import computer.autonet.ml.model.vision.BackboneConfig;
import computer.autonet.ml.model.vision.ImageProcessor;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.TrainingException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/** A pretrained image model. Its configuration is fetched and checked at once, and its weights only on request (VISION-02). */
public final class PretrainedBackbone {
    /** A small self-supervised transformer under the Apache licence. */
    public static final String DEFAULT = "facebook/dinov2-small";

    private static final int MAX_PROCESSOR_BYTES = 1 << 20;

    private final String name;
    private final boolean named;
    private final ModelHub hub;
    private final BackboneConfig config;
    private final ImageProcessor processor;

    /** Opens the model with that name or folder, or else the default. */
    public PretrainedBackbone(Optional<String> nameOrFolder, ModelHub hub) {
        this.name = nameOrFolder.orElse(DEFAULT);
        this.named = nameOrFolder.isPresent();
        this.hub = hub;
        Path folder = hub.file(name, ModelHub.CONFIG).resolveSibling("");
        try {
            this.config = BackboneConfig.read(folder);
            if (config.needsProcessorFile()) {
                hub.file(name, ImageProcessor.FILE, MAX_PROCESSOR_BYTES);
            }
            this.processor = config.processor(folder);
        } catch (TrainingException e) {
            throw new DataException(DataException.Reason.MODEL_UNSUPPORTED, name + ": " + e.problem(), e.remedy(), e);
        }
    }

    /** Throws MODEL_UNSUPPORTED unless the model's own results follow all that its files declare (DATA-47). */
    public void requireFollowed() {
        Path folder = hub.file(name, ModelHub.CONFIG).resolveSibling("");
        KnownKeys.MODEL.check(folder, hub::note);
        if (!config.needsProcessorFile()) {
            return;
        }
        KnownKeys.IMAGES.check(folder, hub::note);
        JsonNode declared = ConfigFile.read(folder.resolve(ImageProcessor.FILE));
        JsonNode crop = declared.path("crop_size");
        if (declared.path("do_center_crop").asBoolean()
                && (crop.isContainerNode() ? crop.valueStream() : Stream.of(crop))
                        .anyMatch(side -> side.asInt(processor.side()) != processor.side())) {
            throw KnownKeys.refusal(ImageProcessor.FILE, "do_center_crop with a crop_size other than its size");
        }
    }

    /** The name on the hub. A folder stays unnamed, because this text enters the model card (PROV-01). */
    public String name() {
        return PathNames.isFolder(name) ? "a local backbone" : name;
    }

    /** The complete folder, with the weights downloaded if necessary. */
    public Path fetch() {
        return hub.file(name, ModelHub.WEIGHTS).resolveSibling("");
    }

    /**
     * The size of the model's input, in whole patches (VISION-03). Enlarging small images adds cost but no detail, so the default
     * model reads them at as little as half its own size.
     *
     * @param longestSide gives the longest side of any image, up to a limit
     */
    public PixelGrid grid(Optional<Integer> requested, IntUnaryOperator longestSide, Consumer<String> notes) {
        int own = processor.side();
        int wanted = requested.orElseGet(() -> named ? own : Math.max(own / 2, longestSide.applyAsInt(own)));
        int patch = config.patchSide();
        int side = Math.min((wanted + patch - 1) / patch, PixelGrid.MAX_SIDE / patch) * patch;
        if (side != wanted && (named || requested.isPresent())) {
            notes.accept("note: images are read at " + side + " pixels instead of " + wanted + ", because the side "
                    + (wanted > PixelGrid.MAX_SIDE
                            ? "is limited to " + PixelGrid.MAX_SIDE
                            : "must be a multiple of " + patch));
        }
        config.requireFits(side);
        return new PixelGrid(3, side, side);
    }

    /** The model's own resizing. At another size, it crops the same share of an image. */
    public Resampling resampling(PixelGrid grid) {
        return new Resampling(
                processor.bicubic(),
                processor.shorterSide() * grid.width() / processor.side(),
                !config.needsProcessorFile());
    }
}
