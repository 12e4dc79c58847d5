package computer.autonet.service.train.record;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.ml.model.llama.DpoFamily;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.SavedModel;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the preprocessing that a verifier derives with that of a {@code saved} model (PROV-03). */
record PreprocessingCheck(SavedModel saved) {
    /** How a text file is spelled. Typed rows, as of a frame or a Parquet file, do not show it. */
    private static final Set<String> SPELLING = Set.of("decimal", "order");

    /**
     * Throws {@link ModelMismatch} if they differ.
     *
     * @param otherFile whether the data is not the recorded file, so that one of the two may lack a spelling
     */
    void require(SavedModel derived, boolean otherFile, Consumer<String> notShown) {
        if (isSame(derived)) {
            return;
        }
        Optional<String> field = firstDifference(
                withoutEncoding(DpoFamily.withoutPreferences(derived)),
                withoutEncoding(saved),
                otherFile ? SPELLING : Set.of());
        boolean otherEncoding = !Objects.equals(
                Preprocessing.from(derived.preprocessing()).encoding(),
                Preprocessing.from(saved.preprocessing()).encoding());
        if (field.isPresent() || !(otherFile || otherEncoding) || !isSame(adopt(derived))) {
            throw new ModelMismatch("the folder's preprocessing, labels or tokenizer are not those that the inputs give"
                    + field.map(path -> "; see preprocessing" + path + " in config.json")
                            .orElse(""));
        }
        if (otherFile) {
            notShown.accept(
                    "the decimal marks and date orders in config.json: only one of the two data files shows them");
        }
    }

    /** The saved encoding affects no prediction, and the verifier may have to name one that the training did not. */
    private static JsonNode withoutEncoding(SavedModel model) {
        return ((ObjectNode) Preprocessing.from(model.preprocessing()).toJson()).without("encoding");
    }

    private boolean isSame(SavedModel derived) {
        return DpoFamily.withoutPreferences(derived)
                .manifest()
                .preprocessing()
                .equals(saved.manifest().preprocessing());
    }

    /** The model with the saved spellings. */
    SavedModel adopt(SavedModel derived) {
        byte[] content = Objects.requireNonNull(saved.preprocessing().get(Preprocessing.FILE));
        Map<String, byte[]> files = new TreeMap<>(derived.preprocessing());
        Map<String, BlobRef> blobs = new TreeMap<>(derived.manifest().preprocessing());
        files.put(Preprocessing.FILE, content);
        blobs.put(Preprocessing.FILE, BlobRef.of(content));
        return new SavedModel(
                derived.manifest().withFiles(derived.manifest().frozen(), blobs),
                derived.frozen(),
                files,
                derived.parameters());
    }

    /** The path to the first unequal value, such as {@code .target.labels[2]}. Either side may lack an {@code optional} string. */
    private static Optional<String> firstDifference(JsonNode found, JsonNode stored, Set<String> optional) {
        if (!found.isContainerNode() || found.getNodeType() != stored.getNodeType()) {
            return found.equals(stored) ? Optional.empty() : Optional.of("");
        }
        Stream<Optional<String>> inner = found.isArray()
                ? IntStream.range(0, Math.max(found.size(), stored.size()))
                        .mapToObj(i -> firstDifference(found.path(i), stored.path(i), optional)
                                .map(rest -> "[" + i + "]" + rest))
                : Stream.concat(found.propertyStream(), stored.propertyStream())
                        .map(Map.Entry::getKey)
                        .distinct()
                        .filter(key -> !optional.contains(key)
                                || found.path(key).isTextual()
                                        == stored.path(key).isTextual())
                        .map(key -> firstDifference(found.path(key), stored.path(key), optional)
                                .map(rest -> "." + key + rest));
        return inner.flatMap(Optional::stream).findFirst();
    }
}
