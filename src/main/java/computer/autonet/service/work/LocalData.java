package computer.autonet.service.work;

import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads a participant's own data as a project's model needs it, and refuses data that does not fit (JOIN-01). */
public record LocalData(
        ParticipantConfig.Data source, ModelDefinition model, BlobSource blobs, Consumer<String> notes) {
    public LocalData(ParticipantConfig.Data source, ModelDefinition model, BlobSource blobs) {
        this(source, model, blobs, note -> {});
    }

    /** Reports what is left out or not read literally, such as unknown categories. */
    LocalData withNotes(Consumer<String> sink) {
        return new LocalData(source, model, blobs, sink);
    }

    public static LocalData of(ParticipantConfig.Data source, Recipe recipe, NetworkClient client) {
        return new LocalData(source, ModelDefinition.of(recipe), blob -> client.getBlob(blob.id(), blob.size()));
    }

    /** A solver's training set. */
    public Examples training() {
        return isPartitioned() ? fitted(source.examples()) : share(false);
    }

    /** A proposer's held-out sets: a fresh one for each round, and spares for failed attempts. */
    HoldoutSource holdout(ProjectTerms terms, Law law) {
        if (isPartitioned()) {
            HoldoutSource usual = source.truth(terms.rounds());
            Examples first = usual.truth(1, 1, List.of());
            if (model.accepts(first)) {
                return usual;
            }
            Partition partition = source.partition();
            return new SlicedHoldout(
                    fitted(GreyImages.union(IntStream.range(0, partition.maxRounds())
                            .mapToObj(round -> partition.truth(round, source.share(), source.shares()))
                            .toList())),
                    terms.rounds(),
                    first.count());
        }
        Examples all = share(true);
        int size = Math.min(
                all.count() / (terms.rounds() + 1),
                terms.phases().examples(law, terms.recipe(), terms.solvers(), terms.truths()));
        long minimum = Parameter.TRUTH_EXAMPLES.least();
        if (size < minimum) {
            throw new UserError(
                    "ROUNDS_EXCEED_TRUTH",
                    source.set() + " has " + all.count() + " held-out examples for "
                            + Plural.count(terms.rounds(), "round"),
                    "give at least " + minimum * (terms.rounds() + 1));
        }
        return new SlicedHoldout(all, terms.rounds(), size);
    }

    private boolean isPartitioned() {
        return model instanceof ModelSpec && source.isDivided();
    }

    /** As in a {@link Partition}, proposers get two fifths of a divided set and solvers the rest. */
    private Examples share(boolean heldOut) {
        source.requireShare();
        if (!source.split().equals("iid")) {
            throw new UserError(
                    "DATA_INVALID",
                    "the split " + source.split() + " applies only to a divided IDX set and a built-in network",
                    "leave it out");
        }
        Examples all = read();
        List<Integer> order =
                new ArrayList<>(IntStream.range(0, all.count()).boxed().toList());
        Collections.shuffle(order, new Random(source.seed()));
        int border = all.count() * 2 / 5;
        int from = source.isDivided() && !heldOut ? border : 0;
        int to = source.isDivided() && heldOut ? border : all.count();
        int[] chosen = IntStream.range(from, to)
                .filter(i -> i % source.shares() == source.share())
                .map(order::get)
                .toArray();
        if (chosen.length == 0) {
            throw new UserError("DATASET_TOO_SMALL", "this share of " + source.set() + " is empty", "use fewer shares");
        }
        return all.select(chosen);
    }

    private Examples read() {
        if (model instanceof ModelManifest manifest) {
            Map<String, byte[]> preprocessing = blobs.readAll(manifest.preprocessing())
                    .toCompletableFuture()
                    .join();
            try (var importer = new DataImporter(source.reading(), notes)) {
                return fitted(importer.ofKnownClasses(Path.of(source.set()), preprocessing));
            }
        }
        if (!source.isIdx()) {
            throw mismatch("is not a folder of IDX files");
        }
        return fitted(DataSets.named(source.set()).examples());
    }

    /** IDX files do not state their number of classes, so a set without the last classes is widened. */
    private Examples fitted(Examples examples) {
        Examples widened = examples instanceof GreyImages images
                        && model instanceof ModelSpec spec
                        && images.classes() < spec.classes()
                ? images.withClasses(spec.classes())
                : examples;
        if (!model.accepts(widened)) {
            throw mismatch("has " + examples);
        }
        return widened;
    }

    private UserError mismatch(String found) {
        return new UserError(
                "EXAMPLES_MISMATCH",
                source.set() + " " + found + ", and the project trains " + model,
                "use data of that shape, or join another project");
    }
}
