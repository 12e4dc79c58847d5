package computer.autonet.ml.data;

import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ImageSets;
import java.util.Optional;
import java.util.OptionalInt;

/** Finds the images of a named set for queries: its test part, or all of it if it has none, in the order of its files. */
public final class NamedImages implements ImageSets {
    @Override
    public Optional<GreyImages> test(String name) {
        return named(name).map(set -> set.test().orElse(set.examples()));
    }

    @Override
    public OptionalInt rounds(String name) {
        return named(name).stream()
                .mapToInt(set -> Partition.of(set, 0).maxRounds())
                .findFirst();
    }

    @Override
    public OptionalInt heldOutPerRound(String name) {
        return named(name).stream()
                .mapToInt(set -> Partition.of(set, 0).truth(0).count())
                .findFirst();
    }

    private static Optional<DataSet> named(String name) {
        boolean known = DataSets.INSIDE.contains(name)
                || PathNames.existing(name).filter(DataSets::isIdx).isPresent();
        return known ? Optional.of(DataSets.named(name)) : Optional.empty();
    }
}
