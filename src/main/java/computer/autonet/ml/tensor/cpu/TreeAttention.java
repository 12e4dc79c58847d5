package computer.autonet.ml.tensor.cpu;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.MatrixView;
import computer.autonet.ml.tensor.kernel.Kernels;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.ml.tensor.kernel.Reductions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Grouped-query attention over a growing tree of tokens, in which each token sees itself and its ancestors (GRPO-04). Keys and values
 * stay on the tape, so one backward pass covers all extensions of the tree.
 */
public final class TreeAttention {
    /** A block may read this many keys more than twice its longest path. Larger products are faster, but compute masked scores. */
    private static final int SPARE_KEYS = 32;

    /** A token, as a row of the extension that added it. */
    private record Node(int parent, int depth, int extension, int row) {}

    /**
     * Consecutive rows of an extension, which share one matrix product.
     *
     * @param keys the nodes that any of the rows sees, ascending
     * @param visible for each row, its indices into {@code keys}
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Block(int firstRow, Node[] keys, int[][] visible) {}

    private record KeyGradients(FloatMatrix keys, FloatMatrix values) {}

    private final Tape tape;
    private final int headSize;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Layer> layers = new ArrayList<>();
    private List<Block> blocks = List.of();
    private int extensions;

    public TreeAttention(CpuOps ops, int headSize) {
        this.tape = ((CpuDecoderOps) ops.decoder()).tape();
        this.headSize = headSize;
    }

    /**
     * Adds tokens, which are numbered in the order of addition, and returns their positions.
     *
     * @param parents the number of each token's predecessor, or -1
     */
    public int[] extend(int[] parents) {
        int first = nodes.size();
        for (int parent : parents) {
            nodes.add(new Node(parent, parent < 0 ? 0 : nodes.get(parent).depth + 1, extensions, nodes.size() - first));
        }
        extensions++;
        blocks = new ArrayList<>();
        for (int start = first; start < nodes.size(); start += blocks.get(blocks.size() - 1).visible.length) {
            blocks.add(blockFrom(start));
        }
        return nodes.subList(first, nodes.size()).stream().mapToInt(Node::depth).toArray();
    }

    private Block blockFrom(int start) {
        List<int[]> paths = new ArrayList<>();
        var seen = new BitSet();
        int longest = 0;
        for (int node = start; node < nodes.size(); node++) {
            int[] path = path(node);
            longest = Math.max(longest, path.length);
            long unseen = Arrays.stream(path).filter(key -> !seen.get(key)).count();
            if (seen.cardinality() + unseen > 2L * longest + SPARE_KEYS || paths.size() == Kernels.DEPTH) {
                break;
            }
            Arrays.stream(path).forEach(seen::set);
            paths.add(path);
        }
        int[] keys = seen.stream().toArray();
        for (int[] path : paths) {
            Arrays.setAll(path, i -> Arrays.binarySearch(keys, path[i]));
        }
        return new Block(
                nodes.get(start).row,
                Arrays.stream(keys).mapToObj(nodes::get).toArray(Node[]::new),
                paths.toArray(int[][]::new));
    }

    private int[] path(int node) {
        int[] path = new int[nodes.get(node).depth + 1];
        for (int at = node; at >= 0; at = nodes.get(at).parent) {
            path[nodes.get(at).depth] = at;
        }
        return path;
    }

    /**
     * The output for the latest extension's tokens. It must be called once for each layer, in order, after each extension.
     * A token sees only the last {@code window} tokens of its path.
     */
    public CpuTensor attend(int layer, int window, CpuTensor queries, CpuTensor keys, CpuTensor values) {
        if (layer == layers.size()) {
            layers.add(new Layer(window, new ArrayList<>(), new ArrayList<>()));
        }
        Layer history = layers.get(layer);
        history.keys.add(keys);
        history.values.add(values);
        int keyHeads = keys.columns() / headSize;
        List<Head> heads = blocks.stream()
                .flatMap(block -> IntStream.range(0, keyHeads)
                        .mapToObj(head -> new Head(history, block, head, queries.columns() / keys.columns())))
                .toList();
        long cost = heads.stream().mapToLong(Head::cost).sum();
        FloatMatrix y = FloatMatrix.zeros(queries.rows(), queries.columns());
        tape.loop()
                .run(
                        heads.size(),
                        cost,
                        (from, to) -> heads.subList(from, to).forEach(head -> head.forward(queries.matrix(), y)));
        return tape.record(y, List.of(queries, keys, values), dy -> {
            FloatMatrix dq = queries.gradient();
            var gradients = new KeyGradients[heads.size()];
            tape.loop().run(heads.size(), 2 * cost, (from, to) -> {
                for (int i = from; i < to; i++) {
                    gradients[i] = heads.get(i).backward(queries.matrix(), dy, dq);
                }
            });
            // Blocks share ancestors, so their gradients are added in a fixed order.
            for (int i = 0; i < gradients.length; i++) {
                heads.get(i).addToKeys(gradients[i].keys, history.keys);
                heads.get(i).addToKeys(gradients[i].values, history.values);
            }
        });
    }

    /** One layer's keys and values, with a tensor for each extension. */
    private record Layer(int window, List<CpuTensor> keys, List<CpuTensor> values) {}

    /** One key-value head of one block. Its matrices have a row for each token and query head. */
    private final class Head {
        private final Layer layer;
        private final Block block;
        private final int index;
        private final int group;
        private final float scale = (float) (1 / Math.sqrt(headSize));

        Head(Layer layer, Block block, int index, int group) {
            this.layer = layer;
            this.block = block;
            this.index = index;
            this.group = group;
        }

        long cost() {
            return (long) block.visible.length * group * block.keys.length * headSize;
        }

        void forward(FloatMatrix queries, FloatMatrix y) {
            FloatMatrix weights = weights(ownRows(queries), keyRows(layer.keys));
            addToOwn(product(weights.view(), keyRows(layer.values).view()), y);
        }

        /** Computes the attention weights again, because their memory is quadratic. */
        KeyGradients backward(FloatMatrix queries, FloatMatrix dy, FloatMatrix dq) {
            FloatMatrix q = ownRows(queries);
            FloatMatrix k = keyRows(layer.keys);
            FloatMatrix output = ownRows(dy);
            FloatMatrix weights = weights(q, k);
            FloatMatrix scores =
                    product(output.view(), keyRows(layer.values).view().transpose());
            float[] gradient = scores.values();
            ElementwiseOps.multiply(gradient, weights.values(), gradient, 0, gradient.length);
            for (int start = 0; start < gradient.length; start += k.rows()) {
                float sum = Reductions.sum(gradient, start, start + k.rows());
                for (int i = start; i < start + k.rows(); i++) {
                    gradient[i] = (gradient[i] - weights.values()[i] * sum) * scale;
                }
            }
            addToOwn(product(scores.view(), k.view()), dq);
            return new KeyGradients(
                    product(scores.view().transpose(), q.view()),
                    product(weights.view().transpose(), output.view()));
        }

        /** The softmax runs over a token's path alone, so that its bits do not depend on the rest of the tree. */
        private FloatMatrix weights(FloatMatrix q, FloatMatrix k) {
            FloatMatrix weights = product(q.view(), k.view().transpose());
            float[] all = weights.values();
            float[] path = new float[k.rows()];
            for (int row = 0; row < q.rows(); row++) {
                int[] visible = block.visible[row / group];
                int start = row * k.rows();
                int first = Math.max(0, visible.length - layer.window);
                for (int i = first; i < visible.length; i++) {
                    path[i] = all[start + visible[i]];
                }
                tape.kernels().softmax(MatrixView.row(path, first, visible.length - first), false, scale);
                Arrays.fill(all, start, start + k.rows(), 0);
                for (int i = first; i < visible.length; i++) {
                    all[start + visible[i]] = path[i];
                }
            }
            return weights;
        }

        private FloatMatrix ownRows(FloatMatrix source) {
            int width = group * headSize;
            FloatMatrix rows = FloatMatrix.zeros(block.visible.length * group, headSize);
            source.view()
                    .block(block.firstRow, index * width, block.visible.length, width)
                    .copyTo(rows.values(), width);
            return rows;
        }

        private void addToOwn(FloatMatrix rows, FloatMatrix target) {
            int width = group * headSize;
            for (int i = 0; i < block.visible.length; i++) {
                int to = (block.firstRow + i) * target.columns() + index * width;
                tape.kernels().addTo(rows.values(), i * width, target.values(), to, width);
            }
        }

        private FloatMatrix keyRows(List<CpuTensor> source) {
            FloatMatrix rows = FloatMatrix.zeros(block.keys.length, headSize);
            for (int i = 0; i < block.keys.length; i++) {
                CpuTensor tensor = source.get(block.keys[i].extension);
                System.arraycopy(tensor.values(), offset(tensor, i), rows.values(), i * headSize, headSize);
            }
            return rows;
        }

        void addToKeys(FloatMatrix rows, List<CpuTensor> target) {
            for (int i = 0; i < block.keys.length; i++) {
                CpuTensor tensor = target.get(block.keys[i].extension);
                tape.kernels()
                        .addTo(rows.values(), i * headSize, tensor.gradient().values(), offset(tensor, i), headSize);
            }
        }

        private int offset(CpuTensor tensor, int key) {
            return block.keys[key].row * tensor.columns() + index * headSize;
        }

        private FloatMatrix product(MatrixView a, MatrixView b) {
            FloatMatrix c = FloatMatrix.zeros(a.rows(), b.columns());
            tape.kernels().operand(b).multiplyAdd(a, c.view(), ParallelLoop.SERIAL);
            return c;
        }
    }
}
