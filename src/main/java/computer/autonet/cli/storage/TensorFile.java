package computer.autonet.cli.storage;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Parses a safetensors header: an 8-byte little-endian length, then JSON with each tensor's type, shape and offsets.
 */
final class TensorFile {
    static final int LENGTH_BYTES = 8;

    /** What the format allows. */
    private static final long MOST_HEADER = 100_000_000;

    /** Room for about 70,000 tensors; its JSON tree fits a heap of 256 MiB. */
    private static final long MAX_PARSED_HEADER = 8 << 20;

    /** Of a model's tensors as many names are shown to whoever asks for one that it does not have. */
    private static final int SHOWN = 12;

    private static final String OFFSETS = "data_offsets";

    private static final String METADATA = "__metadata__";

    private final List<Tensor> tensors;
    private final JsonNode metadata;

    /** @param from where it begins in the file */
    record Tensor(String name, ObjectNode facts, long from, long size) {}

    private TensorFile(List<Tensor> tensors, JsonNode metadata) {
        this.metadata = metadata;
        this.tensors = tensors;
    }

    private static CliException notOne(String why) {
        return CliException.users(
                "FORMAT_UNKNOWN",
                "it is not a safetensors file: " + why,
                "download it without --layer; single layers of an encrypted file cannot be fetched");
    }

    /** How long the JSON is. */
    static long headerSize(byte[] first) {
        long size = first.length < LENGTH_BYTES
                ? -1
                : ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN).getLong();
        if (size < 2 || size > MOST_HEADER) {
            throw notOne(FileFormat.of(first)
                    .map(format -> "it is " + format.description())
                    .orElse("its header length is invalid"));
        }
        if (size > MAX_PARSED_HEADER) {
            throw CliException.users(
                    "TOO_LARGE",
                    "its header has " + size + " bytes, and the limit for --layer is " + (MAX_PARSED_HEADER >> 20)
                            + " MiB",
                    "get all of it, without --layer");
        }
        return size;
    }

    static TensorFile read(byte[] header) {
        JsonNode all;
        try {
            all = JSON.readTree(header);
        } catch (IOException e) {
            throw notOne("its header is not JSON");
        }
        List<Tensor> tensors = new ArrayList<>();
        for (Map.Entry<String, JsonNode> entry : all.properties()) {
            if (entry.getKey().equals(METADATA)) {
                continue;
            }
            JsonNode offsets = entry.getValue().path(OFFSETS);
            long from = offsets.path(0).asLong(-1);
            long to = offsets.path(1).asLong(-1);
            if (from < 0
                    || to < from
                    || to > Long.MAX_VALUE - LENGTH_BYTES - header.length
                    || !(entry.getValue() instanceof ObjectNode facts)) {
                throw notOne("its header does not say where " + entry.getKey() + " is");
            }
            tensors.add(new Tensor(entry.getKey(), facts, LENGTH_BYTES + header.length + from, to - from));
        }
        tensors.sort(Comparator.comparing(Tensor::from));
        return new TensorFile(tensors, all.path(METADATA));
    }

    /** Where the tensors lie in a published parameter vector. */
    static TensorFile ofParameters(List<TrainableModel.TensorShape> layout) {
        List<Tensor> tensors = new ArrayList<>();
        int before = 0;
        for (TrainableModel.TensorShape tensor : layout) {
            ObjectNode facts = JSON.createObjectNode().put("dtype", "F32").putPOJO("shape", tensor.shape());
            tensors.add(new Tensor(tensor.name(), facts, Parameters.size(before), (long) Float.BYTES * tensor.size()));
            before += tensor.size();
        }
        return new TensorFile(tensors, JSON.createObjectNode().put("format", "pt"));
    }

    /** The tensor of that name, or all whose names go on from there after a dot: {@code layers.3} is a layer. */
    List<Tensor> layer(String name) {
        List<Tensor> layer = tensors.stream()
                .filter(tensor -> tensor.name().equals(name) || tensor.name().startsWith(name + "."))
                .toList();
        if (layer.isEmpty()) {
            throw unknown(name, tensors.stream().map(Tensor::name).toList());
        }
        return layer;
    }

    static CliException unknown(String name, List<String> there) {
        return CliException.users(
                "LAYER_UNKNOWN",
                "the model has no layer '" + name + "'",
                "name one of " + String.join(", ", there.subList(0, Math.min(SHOWN, there.size())))
                        + (there.size() > SHOWN ? ", ..." : ""));
    }

    /** What a file with only these tensors, one after the other, begins with. */
    byte[] head(List<Tensor> tensors) throws IOException {
        ObjectNode all = JSON.createObjectNode();
        if (metadata.isObject()) {
            all.set(METADATA, metadata);
        }
        long at = 0;
        for (Tensor tensor : tensors) {
            ObjectNode facts = tensor.facts().deepCopy();
            facts.putArray(OFFSETS).add(at).add(at + tensor.size());
            all.set(tensor.name(), facts);
            at += tensor.size();
        }
        String json = JSON.writeValueAsString(all);
        // The tensors begin at a multiple of 8 bytes, as the format's own writer has it.
        byte[] text = (json + " ".repeat(Math.floorMod(-json.getBytes(StandardCharsets.UTF_8).length, LENGTH_BYTES)))
                .getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(LENGTH_BYTES + text.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(text.length)
                .put(text)
                .array();
    }
}
