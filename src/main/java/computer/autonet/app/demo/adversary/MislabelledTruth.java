package computer.autonet.app.demo.adversary;

import computer.autonet.base.BlobId;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import java.util.List;

/** {@link Behaviour#MISLABEL}: says of each image that it is the class after its own. */
record MislabelledTruth(HoldoutSource supply) implements HoldoutSource {
    @Override
    public Examples truth(int round, int attempt, List<BlobId> revealed) {
        return ((GreyImages) supply.truth(round, attempt, revealed)).mislabelled();
    }
}
