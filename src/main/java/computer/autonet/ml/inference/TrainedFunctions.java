package computer.autonet.ml.inference;

import computer.autonet.base.BlobId;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.market.LocalFunction;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.BlobOrigin;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Describes the models that a training has saved as functions. Their blobs are only what computes an answer (FUNC-09). */
public final class TrainedFunctions {
    /** What those blobs reveal, for a user who decides whether to publish them. */
    public static final String CONTENTS =
            "its weights, and the column names, categories, labels and statistics that it has from your data";

    private TrainedFunctions() {}

    /** The folder or archive with this name, if it holds a trained model. */
    public static Optional<Path> source(String name) {
        return PathNames.existing(name).filter(ModelFolder::holdsModel);
    }

    /** The same function as that of a project's round with this manifest and these parameters. */
    public static LocalFunction of(SavedModel model) {
        ModelManifest manifest = model.manifest();
        byte[] parameters = model.parameters().encode();
        BlobId trained = BlobId.of(parameters);
        BlobSource own = BlobSource.of(List.of(parameters));
        BlobSource base = BaseFunctions.local(model).blobs();
        return new LocalFunction(
                new MarketFunction.Model(manifest, Optional.of(trained)),
                BlobSource.from(BlobOrigin.LOCAL, blob -> (blob.id().equals(trained) ? own : base).read(blob)));
    }
}
