package computer.autonet.port.training;

import computer.autonet.protocol.learning.TreeEnsemble;
import java.util.Optional;

/** A family whose parameters are a {@link TreeEnsemble}. Its updates are appended instead of averaged (LEARN-12). */
public interface BoostedFamily extends ModelFamily {
    /** The shape of an untrusted manifest's ensemble; throws RECIPE_INVALID if it has none. */
    TreeEnsemble.Shape ensembleShape(ModelManifest manifest);

    /** Empty unless the model's family is installed and boosted. */
    static Optional<TreeEnsemble.Shape> shapeOf(ModelDefinition model) {
        return model instanceof ModelManifest manifest
                ? ModelFamily.installed().stream()
                        .filter(family -> family.name().equals(manifest.family()))
                        .findFirst()
                        .filter(BoostedFamily.class::isInstance)
                        .map(family -> ((BoostedFamily) family).ensembleShape(manifest))
                : Optional.empty();
    }
}
