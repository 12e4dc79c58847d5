package computer.autonet.ml.selection;

import computer.autonet.ml.model.jepa.ConvJepaFamily;
import computer.autonet.ml.model.jepa.JepaFamily;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.model.vision.VisionFamily;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.support.UserError;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The options that only some model families take. A combination that a release accepted must stay accepted. */
public enum FamilyOption {
    /** A plug-in family decides for itself whether it takes a rank. */
    LORA(
            "--lora",
            Scope.EXCEPT,
            "adapts a pretrained text model",
            "leave it out, or use a text encoder with --text COLUMN; for an ONNX model, name the tensors with --train",
            "mlp",
            "cnn",
            "onnx",
            JepaFamily.NAME,
            ConvJepaFamily.NAME,
            TreesFamily.NAME,
            VisionFamily.NAME),
    LORA_TARGETS(
            "--lora-targets",
            Scope.ONLY,
            "names layers of a language model",
            "leave it out",
            LlamaFamily.NAME,
            DpoFamily.NAME),
    EPOCHS(
            "--epochs",
            Scope.EXCEPT,
            "counts a neural network's passes over the data",
            "use --rounds and --steps, or --model mlp",
            TreesFamily.NAME),
    TRAIN(
            "--train",
            Scope.ONLY,
            "names tensors of an ONNX model",
            "leave it out, or give an .onnx file with --model",
            "onnx"),
    PROBE(
            "--probe",
            Scope.ONLY,
            "tests the embeddings of --model jepa or conv-jepa",
            "use --test",
            JepaFamily.NAME,
            ConvJepaFamily.NAME),
    SEARCH(
            "--search",
            Scope.EXCEPT,
            "needs a validation loss that measures quality",
            "leave it out, and compare runs with --probe",
            JepaFamily.NAME,
            ConvJepaFamily.NAME),
    BATCH(
            "--batch",
            Scope.EXCEPT,
            "sets the examples per step of a neural network",
            "leave it out, or use --model mlp",
            TreesFamily.NAME),
    AGGREGATION(
            "--aggregation",
            Scope.EXCEPT,
            "chooses how weights are averaged",
            "leave it out: the solvers' trees are appended",
            TreesFamily.NAME),
    SAMPLES(
            "--samples",
            Scope.EXCEPT,
            "replays parts of a training",
            "leave it out, or give 0: trees are replayed in full",
            TreesFamily.NAME),
    IMAGE_SIZE("--image-size", Scope.EXCEPT, "scales images", "leave it out", TreesFamily.NAME);

    private enum Scope {
        ONLY,
        EXCEPT
    }

    private final String flag;
    private final Scope scope;
    private final String purpose;
    private final String remedy;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
    private final Set<String> families;

    FamilyOption(String flag, Scope scope, String purpose, String remedy, String... families) {
        this.flag = flag;
        this.scope = scope;
        this.purpose = purpose;
        this.remedy = remedy;
        this.families = Set.of(families);
    }

    /** Empty for a flag that every family takes. */
    public static Optional<FamilyOption> ofFlag(String flag) {
        return Stream.of(values()).filter(option -> option.flag.equals(flag)).findFirst();
    }

    /** The options that a choice of model holds. */
    static Set<FamilyOption> given(ModelDesigner.Choice choice) {
        Set<FamilyOption> given = EnumSet.noneOf(FamilyOption.class);
        if (choice.loraRank() != 0) {
            given.add(LORA);
        }
        if (!choice.loraTargets().isEmpty()) {
            given.add(LORA_TARGETS);
        }
        if (!choice.trainable().isEmpty()) {
            given.add(TRAIN);
        }
        return given;
    }

    /** Refuses the first of the given options that the family does not take. */
    public static void check(Set<FamilyOption> given, String family) {
        for (FamilyOption option : values()) {
            if (given.contains(option) && option.families.contains(family) != (option.scope == Scope.ONLY)) {
                throw new UserError(
                        "FLAG_INVALID",
                        option.flag + " " + option.purpose + ", and does not apply to " + family,
                        option.remedy);
            }
        }
    }
}
