package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.learning.Parameters;

/**
 * Converts between a model and its form on the network (OWNED-23). The manifest of a confidential project names ciphertexts, so exports
 * and backups carry them, and nobody can confirm a guess of the column names against a hash.
 */
public final class EncryptedModels {
    private EncryptedModels() {}

    /** The plan whose manifest names the model's files as they are stored. */
    public static TrainingPlan storedPlan(TrainingPlan plan, SavedModel model, BlobCipher cipher) {
        return cipher.encrypts() ? withModel(plan, model.manifestFor(cipher::encrypt)) : plan;
    }

    /** The id under which these parameters are stored. */
    public static BlobId storedId(Parameters parameters, BlobCipher cipher) {
        return cipher.encrypts() ? BlobId.of(cipher.encrypt(parameters.encode())) : parameters.id();
    }

    static TrainingPlan withModel(TrainingPlan plan, ModelDefinition model) {
        return new TrainingPlan(
                model,
                plan.seed(),
                plan.steps(),
                plan.batch(),
                plan.learningRateMicros(),
                plan.segmentSteps(),
                plan.optimization(),
                plan.levelWeights());
    }
}
