package computer.autonet.ml.model.onnx;

import computer.autonet.ml.weights.OnnxFile;
import computer.autonet.ml.weights.OnnxTensor;
import computer.autonet.ml.weights.Safetensors;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the initializers of a graph that are trained (ONNX-04). */
public final class TrainableTensors {
    private static final int NAMES_IN_ERROR = 6;
    private static final Set<String> LAYERS =
            Set.of("Conv", "Gemm", "MatMul", "Gather", "BatchNormalization", "LayerNormalization");
    private static final Pattern WEIGHT_NAME = Pattern.compile("weight|bias|gamma|beta|embed|token");

    private TrainableTensors() {}

    /** The finite float initializers that a node reads, except batch-norm statistics, in the order of the file. */
    public static List<String> candidates(OnnxFile file) {
        Set<String> read = file.nodes().stream()
                .flatMap(node ->
                        node.inputs().stream().limit(node.operator().equals("BatchNormalization") ? 3 : Long.MAX_VALUE))
                .collect(Collectors.toSet());
        return file.initializers().entrySet().stream()
                .filter(entry -> read.contains(entry.getKey()) && isTrainable(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isTrainable(OnnxTensor tensor) {
        return tensor.type() == OnnxTensor.ElementType.FLOAT
                && tensor.size() > 0
                && IntStream.range(0, tensor.size()).allMatch(i -> Float.isFinite(tensor.get(i)));
    }

    /** The candidates that match a pattern. ONNX does not mark parameters, so without patterns their use and names decide. */
    public static List<String> matching(OnnxFile file, List<String> patterns) {
        List<String> candidates = candidates(file);
        if (patterns.isEmpty()) {
            Set<String> weights = file.nodes().stream()
                    .filter(node -> LAYERS.contains(node.operator()))
                    .flatMap(node -> node.inputs().stream())
                    .collect(Collectors.toSet());
            return candidates.stream()
                    .filter(name ->
                            weights.contains(name) || WEIGHT_NAME.matcher(name).find())
                    .toList();
        }
        for (String pattern : patterns) {
            if (candidates.stream().noneMatch(name -> matches(pattern, name))) {
                throw OnnxFile.invalid(
                        "has no trainable tensor that matches --train " + Safetensors.quote(pattern) + ", but has "
                                + candidates.stream()
                                        .skip(Math.max(0, candidates.size() - NAMES_IN_ERROR))
                                        .map(Safetensors::quote)
                                        .toList(),
                        "list all names with model check --tensors; an export with do_constant_folding=False keeps PyTorch's names");
            }
        }
        return candidates.stream()
                .filter(name -> patterns.stream().anyMatch(pattern -> matches(pattern, name)))
                .toList();
    }

    /** A star stands for any text. */
    private static boolean matches(String pattern, String name) {
        return name.matches(
                Stream.of(pattern.strip().split("\\*+", -1)).map(Pattern::quote).collect(Collectors.joining(".*")));
    }

    /** A selection as a manifest records it: a hexadecimal mask with one bit per candidate. */
    public static String encode(OnnxFile file, List<String> names) {
        List<String> candidates = candidates(file);
        var mask = new BitSet();
        names.forEach(name -> mask.set(candidates.indexOf(name)));
        return HexFormat.of().formatHex(mask.toByteArray());
    }

    public static List<String> decode(OnnxFile file, String encoded) {
        List<String> candidates = candidates(file);
        boolean isHex = encoded.length() % 2 == 0 && encoded.chars().allMatch(HexFormat::isHexDigit);
        BitSet mask = BitSet.valueOf(isHex ? HexFormat.of().parseHex(encoded) : new byte[0]);
        if (mask.isEmpty() || mask.length() > candidates.size()) {
            throw OnnxFile.invalid(
                    "lacks the trainable tensors that its manifest names", "create the model again with train");
        }
        return mask.stream().mapToObj(candidates::get).toList();
    }
}
