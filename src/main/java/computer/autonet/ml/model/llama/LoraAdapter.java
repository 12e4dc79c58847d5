package computer.autonet.ml.model.llama;

import computer.autonet.ml.model.ModelSettings;
import computer.autonet.ml.model.ParameterLayout;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The rank of a LoRA adapter (Hu et al., 2021) and the linear modules that it adapts in each layer (LLAMA-01). */
public final class LoraAdapter {
    /** PEFT's name for all linear modules but the output layer. */
    public static final String ALL_LINEAR = "all-linear";

    private static final String RANK = "lora_rank";
    private static final String TARGETS = "lora_targets";
    private static final int DEFAULT_RANK = 8;
    private static final int MAX_RANK = 256;

    /** PEFT's prefix for the tensors of an adapter. */
    private static final String PREFIX = "base_model.model.";

    private final DecoderShape shape;
    private final int rank;
    private final List<Projection> targets;

    private LoraAdapter(DecoderShape shape, int rank, List<Projection> targets) {
        this.shape = shape;
        this.rank = rank;
        this.targets = targets;
    }

    /**
     * Resolves what a user asks for. As in PEFT, a name selects the modules whose dotted path ends with it.
     *
     * @param rank 0 for the default
     * @param names empty for PEFT's default for the architecture
     */
    static LoraAdapter choose(DecoderShape shape, int rank, List<String> names) {
        if (rank < 0 || rank > MAX_RANK) {
            throw new TrainingException(
                    TrainingException.Reason.RECIPE_INVALID,
                    "LoRA rank " + rank + " is out of range",
                    "give --lora 1 to " + MAX_RANK);
        }
        return new LoraAdapter(shape, rank == 0 ? DEFAULT_RANK : rank, resolve(shape, names));
    }

    private static List<Projection> resolve(DecoderShape shape, List<String> names) {
        if (names.isEmpty()) {
            return resolve(
                    shape, shape.architecture() == Architecture.GPT2 ? List.of("c_attn") : List.of("q_proj", "v_proj"));
        }
        List<Projection> all = shape.tensors().projections();
        for (String name : names) {
            if (all.stream().noneMatch(selectedBy(name))) {
                throw new TrainingException(
                        TrainingException.Reason.RECIPE_INVALID,
                        "LoRA target " + Safetensors.quote(name) + " is not a linear module of this model's layers",
                        "give --lora-targets " + ALL_LINEAR + ", or some of " + String.join(",", names(shape, all)));
            }
        }
        return all.stream()
                .filter(projection ->
                        names.stream().anyMatch(name -> selectedBy(name).test(projection)))
                .toList();
    }

    private static Predicate<Projection> selectedBy(String name) {
        String stripped = name.strip();
        return projection -> stripped.equals(ALL_LINEAR) || ("." + projection.name()).endsWith("." + stripped);
    }

    /** The shortest name that selects only that module, for each. */
    private static List<String> names(DecoderShape shape, List<Projection> projections) {
        List<Projection> all = shape.tensors().projections();
        return projections.stream()
                .map(projection -> {
                    String last = projection.name().substring(projection.name().indexOf('.') + 1);
                    return all.stream().filter(selectedBy(last)).count() == 1 ? last : projection.name();
                })
                .toList();
    }

    /** The adapter of a manifest with the settings of the family {@code llama}. */
    public static LoraAdapter of(ModelManifest manifest) {
        var settings = new ModelSettings(manifest.settings());
        return read(DecoderShape.read(settings), settings);
    }

    static LoraAdapter read(DecoderShape shape, ModelSettings settings) {
        List<String> names =
                settings.has(TARGETS) ? List.of(settings.text(TARGETS).split(",", -1)) : List.of();
        return choose(shape, settings.integer(RANK, 1, MAX_RANK), names);
    }

    /** The default targets are left out, so that releases without this setting can still train such a model. */
    Map<String, String> toSettings() {
        return targets.equals(resolve(shape, List.of()))
                ? Map.of(RANK, Integer.toString(rank))
                : Map.of(RANK, Integer.toString(rank), TARGETS, String.join(",", targetModules()));
    }

    public int rank() {
        return rank;
    }

    /** PEFT's {@code target_modules}. */
    public List<String> targetModules() {
        return names(shape, targets);
    }

    /** PEFT's {@code fan_in_fan_out}: whether the adapted matrices are stored as [inputs, outputs]. */
    public boolean fanInFanOut() {
        return shape.architecture() == Architecture.GPT2;
    }

    List<Projection> targets() {
        return targets;
    }

    boolean adapts(String module) {
        return targets.stream().anyMatch(target -> target.name().equals(module));
    }

    /** An adapter of no module. */
    LoraAdapter disabled() {
        return new LoraAdapter(shape, rank, List.of());
    }

    /** The name of the tensor that reduces the input of the module with this full name. */
    static String reduction(String module) {
        return PREFIX + module + ".lora_A.weight";
    }

    /** The name of the tensor that expands the reduced input. */
    static String expansion(String module) {
        return PREFIX + module + ".lora_B.weight";
    }

    ParameterLayout layout() {
        var layout = new ParameterLayout();
        addTo(layout);
        return layout;
    }

    void addTo(ParameterLayout layout) {
        for (int i = 0; i < shape.layers(); i++) {
            for (Projection target : targets) {
                String module = shape.tensors().layer(i) + target.name();
                layout.addUnpenalized(reduction(module), 1.0 / 3, rank, target.inputs());
                layout.addUnpenalized(expansion(module), 0, target.outputs(), rank);
            }
        }
    }
}
