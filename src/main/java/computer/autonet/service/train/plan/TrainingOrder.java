package computer.autonet.service.train.plan;

import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.train.search.SuccessiveHalving;
import computer.autonet.support.ProgressMeter;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** The jobs of one {@code train} command: a single training, or the trials of a search. All have the same data, rounds and participants. */
public record TrainingOrder(List<TrainingJob> jobs) {
    public TrainingOrder(TrainingJob job) {
        this(List.of(job));
    }

    public TrainingJob first() {
        return jobs.get(0);
    }

    public boolean isSearch() {
        return jobs.size() > 1;
    }

    public SuccessiveHalving schedule() {
        return new SuccessiveHalving(jobs.size(), first().rounds());
    }

    public Hash fingerprint() {
        if (!isSearch()) {
            return first().fingerprint();
        }
        List<Hash> shards = first().shardHashes();
        return Commitment.tagged("autonet/search/1")
                .withAll(jobs.stream().map(job -> job.fingerprint(shards)).toList())
                .hash();
    }

    /** The name of each job's project. */
    public List<String> names(TrainingOffer offer) {
        String tag = offer.tag(fingerprint());
        return IntStream.range(0, jobs.size())
                .mapToObj(index -> (isSearch() ? "trial " + (index + 1) + " " : "train ")
                        + jobs.get(index).initial().manifest().family() + " " + tag)
                .toList();
    }

    void forEachModelBlob(BiConsumer<SavedModel, byte[]> action) {
        forEachBlob(models(), action);
    }

    /** The distinct initial models. */
    public List<SavedModel> models() {
        return jobs.stream().map(TrainingJob::initial).distinct().toList();
    }

    /** Visits each distinct blob of the models once, with a model that has it. */
    public static void forEachBlob(List<SavedModel> models, BiConsumer<SavedModel, byte[]> action) {
        Set<BlobId> seen = new HashSet<>();
        models.forEach(model -> {
            ModelManifest manifest = model.manifest();
            long size = BlobRef.totalSize(manifest.frozen())
                    + BlobRef.totalSize(manifest.preprocessing())
                    + Parameters.size(manifest.parameterCount());
            try (var meter = ProgressMeter.start("processed", size, ProgressMeter.BYTES)) {
                for (byte[] blob : model.blobs()) {
                    if (seen.add(BlobId.of(blob))) {
                        action.accept(model, blob);
                    }
                    meter.advance(blob.length);
                }
            }
        });
    }
}
