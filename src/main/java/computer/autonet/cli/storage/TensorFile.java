package computer.autonet.cli.storage;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.support.SafetensorsHeader;
import computer.autonet.terminal.CliException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Locates a layer's tensors in a stored model, so that {@code --layer} downloads only their bytes. */
final class TensorFile {
    static final int LENGTH_BYTES = SafetensorsHeader.LENGTH_BYTES;

    /** The limit of the safetensors format. */
    private static final int MAX_VALID_HEADER = 100_000_000;

    /** Room for about 70,000 tensors; its JSON tree fits a heap of 256 MiB. */
    private static final long MAX_PARSED_HEADER = 8 << 20;

    /** The number of tensor names that LAYER_UNKNOWN suggests. */
    private static final int SHOWN = 12;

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
        int size = SafetensorsHeader.jsonLength(ByteBuffer.wrap(first), MAX_VALID_HEADER)
                .orElseThrow(() -> notOne(FileFormat.of(first)
                        .map(format -> "it is " + format.description())
                        .orElse("its header length is invalid")));
        if (size > MAX_PARSED_HEADER) {
            throw CliException.users(
                    "TOO_LARGE",
                    "its header has " + size + " bytes, and the limit for --layer is " + (MAX_PARSED_HEADER >> 20)
                            + " MiB",
                    "get all of it, without --layer");
        }
        return size;
    }

    static TensorFile read(byte[] json) {
        SafetensorsHeader header = SafetensorsHeader.parse(
                json,
                () -> notOne("its header is not JSON with unique tensor names"),
                name -> notOne("its header does not say where " + name + " is"));
        int dataStart = LENGTH_BYTES + json.length;
        List<Tensor> tensors = header.entries().stream()
                .map(entry -> new Tensor(
                        entry.name(), entry.fields(), dataStart + entry.begin(), entry.end() - entry.begin()))
                .toList();
        return new TensorFile(tensors, header.metadata());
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

    /** The header of a safetensors file that has only these tensors, in this order. */
    byte[] head(List<Tensor> tensors) {
        List<SafetensorsHeader.Entry> entries = new ArrayList<>();
        long at = 0;
        for (Tensor tensor : tensors) {
            entries.add(new SafetensorsHeader.Entry(tensor.name(), tensor.facts(), at, at + tensor.size()));
            at += tensor.size();
        }
        return new SafetensorsHeader(entries, metadata).toBytes();
    }
}
