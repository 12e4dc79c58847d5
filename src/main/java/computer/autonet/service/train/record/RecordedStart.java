package computer.autonet.service.train.record;

import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.ml.model.ClassWeights;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.ml.model.trees.TreesFamily;
import computer.autonet.ml.weights.Safetensors;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The architecture that a training started with, so that a verifier does not need the rest of a search.
 *
 * @param sha256 of the initial parameters, which a verifier derives and never takes from the folder (PROV-03)
 */
record RecordedStart(
        String family, Map<String, String> settings, int parameterCount, long costPerExample, String sha256) {
    static RecordedStart of(SavedModel initial) {
        ModelManifest manifest = initial.manifest();
        return new RecordedStart(
                manifest.family(),
                manifest.settings(),
                manifest.parameterCount(),
                manifest.costPerExample(),
                initial.id().toString());
    }

    /** This architecture with the weights of a seed, and with the schema, base and preprocessing that {@code read} has from the data. */
    SavedModel seeded(SavedModel read, long seed) {
        // Without --base the trained folder stands in for the base, and its adapter was not the reference.
        SavedModel derived = DpoFamily.withPretrainedReference(read);
        ModelManifest manifest = manifest(derived);
        ModelMismatch.requireEqual(
                ClassWeights.of(derived.manifest())
                        .applyTo(manifest)
                        .withRowWeights(derived.manifest().hasRowWeights()),
                manifest,
                "the class or row weights are not those of the data");
        if (!manifest.frozen().isEmpty()) {
            requireDesign(derived.manifest());
        }
        float[] weights =
                ModelFamily.named(family).outline(manifest, derived.frozen()).initial(seed);
        var initial = new SavedModel(manifest, derived.frozen(), derived.preprocessing(), Parameters.of(weights));
        ModelMismatch.requireEqual(of(initial), this, "the initial weights are not those of the seed");
        return initial;
    }

    /** A base model and the options decide every setting, such as the pooling: no search varies a pretrained model. */
    private void requireDesign(ModelManifest derived) {
        ModelMismatch.requireEqual(derived.family(), family, "the model's family is not that of its base");
        var names = new TreeSet<>(settings.keySet());
        names.addAll(derived.settings().keySet());
        for (String name : names) {
            if (!Objects.equals(derived.settings().get(name), settings.get(name))) {
                throw new ModelMismatch("the model's setting " + Safetensors.quote(name)
                        + " is not what its base and the options give");
            }
        }
    }

    /** The model of {@code --from}, with the recorded room for new trees. */
    SavedModel continuing(SavedModel earlier) {
        String difference = "the training did not start from the model of --from";
        ModelMismatch.requireEqual(earlier.manifest().family(), family, difference);
        SavedModel initial = BoostedFamily.shapeOf(manifest(earlier))
                .filter(shape -> shape.capacity() >= TreesFamily.usedSteps(earlier))
                .map(shape -> TreesFamily.withCapacity(earlier, shape.capacity()))
                .orElse(earlier);
        ModelMismatch.requireEqual(of(initial), this, difference);
        return initial;
    }

    private ModelManifest manifest(SavedModel derived) {
        MemoryAllowance.require("the model", MemoryAllowance.forWeights(parameterCount, 0));
        ModelManifest data = derived.manifest();
        return new ModelManifest(
                family, data.schema(), settings, data.frozen(), data.preprocessing(), parameterCount, costPerExample);
    }
}
