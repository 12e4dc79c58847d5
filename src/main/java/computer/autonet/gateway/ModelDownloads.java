package computer.autonet.gateway;

import computer.autonet.gateway.ResultModels.Result;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.DataFileException;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.LazyBlobs;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.ModelOrigin;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.RoundSummary;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.apache.pekko.util.ByteString;

/** Streams a project's result as a zip archive of its model folder (HTTP-16). */
public final class ModelDownloads {
    /** Each holds a few copies of the trained parameters, and one frozen blob. */
    private static final int MAX_DOWNLOADS = 2;

    /** Of one frozen blob. */
    private static final int MAX_BLOB_BYTES = 96 << 20;

    private static final int MAX_PREPROCESSING_BYTES = 64 << 20;

    /** The weights that are held to write a model's files: see {@link #openedBytes}. */
    private static final long MAX_OPENED_BYTES = 128L << 20;

    /** A slow reader must not keep its place for ever. */
    private static final Duration MAX_TIME = Duration.ofMinutes(30);

    /** @param bytes must be read at once, or it is cancelled */
    public record Archive(String fileName, Source<ByteString, NotUsed> bytes) {}

    private final ResultModels results;
    private final Materializer materializer;
    private final OpenStreams downloads = new OpenStreams(MAX_DOWNLOADS);

    ModelDownloads(ResultModels results, Materializer materializer) {
        this.results = results;
        this.materializer = materializer;
    }

    static Optional<Problem> refusal(Result result) {
        return result.refusal().or(() -> {
            ModelManifest manifest = result.manifest();
            boolean large = openedBytes(manifest) > MAX_OPENED_BYTES
                    || BlobRef.totalSize(manifest.preprocessing()) > MAX_PREPROCESSING_BYTES
                    || manifest.frozen().values().stream().anyMatch(blob -> blob.size() > MAX_BLOB_BYTES);
            return large ? Optional.of(ResultModels.tooLarge()) : Optional.empty();
        });
    }

    /**
     * Trained parameters count twice, because they are copied more often. A language model's frozen weights are only passed on, whereas
     * other families read theirs to name the tensors.
     */
    private static long openedBytes(ModelManifest manifest) {
        ExampleSchema schema = manifest.schema();
        boolean language = schema.hasRewards() || schema.target() instanceof ExampleSchema.NextToken;
        return 2L * Float.BYTES * manifest.parameterCount() + (language ? 0 : BlobRef.totalSize(manifest.frozen()));
    }

    /** Completes with the first chunk, so that a model that cannot be opened is refused before a response begins. */
    CompletionStage<Archive> open(Result result) {
        refusal(result).ifPresent(problem -> {
            throw problem;
        });
        String name = "model-" + result.project().hash().brief() + "-round-" + result.round() + ".zip";
        // The stage runs on the dispatcher for blocking work.
        Source<ByteString, NotUsed> zip =
                Source.unfoldResource(() -> new ZipChunks(files(result)), ZipChunks::next, ZipChunks::close);
        return downloads
                .bounded(zip.completionTimeout(MAX_TIME))
                .prefixAndTail(1)
                .runWith(Sink.head(), materializer)
                .thenApply(parts -> new Archive(name, parts.second().prepend(Source.from(parts.first()))));
    }

    private Map<String, byte[]> files(Result result) {
        ModelManifest manifest = result.manifest();
        // A stranger's manifest can claim a language model for a family that reads its frozen weights.
        var allowance = new AtomicLong(MAX_OPENED_BYTES);
        Map<String, Supplier<byte[]>> frozen = new HashMap<>();
        manifest.frozen()
                .forEach((name, blob) -> frozen.put(name, () -> {
                    if (allowance.addAndGet(-blob.size()) < 0) {
                        throw ResultModels.tooLarge();
                    }
                    return read(blob);
                }));
        try {
            int size = Math.toIntExact(Parameters.size(manifest.parameterCount()));
            var model = new SavedModel(
                    manifest,
                    LazyBlobs.of(frozen),
                    results.preprocessing(manifest).toCompletableFuture().join(),
                    Parameters.decode(read(new BlobRef(result.parameters(), size))));
            Map<String, byte[]> files = ModelFiles.installed().folder(model, origin(result));
            // From here on, frozen blobs are read one at a time and not kept.
            allowance.set(Long.MAX_VALUE);
            return files;
        } catch (DataFileException e) {
            throw ResultModels.unusable(e.problem(), e.remedy());
        } catch (MalformedParameters e) {
            throw ResultModels.unusable("the published parameters are malformed", "wait for another round");
        }
    }

    private byte[] read(BlobRef blob) {
        return results.read(blob).toCompletableFuture().join();
    }

    private static ModelOrigin origin(Result result) {
        var curve = new TreeMap<Integer, Double>();
        for (RoundSummary summary : result.state().summaries()) {
            if (summary.model().isPresent() && !result.state().isWithdrawn(summary.round())) {
                summary.report().ifPresent(report -> curve.put(summary.round(), report.value()));
            }
        }
        int round = result.round();
        return new ModelOrigin(result.project(), round, result.state().isPending(round), curve);
    }
}
