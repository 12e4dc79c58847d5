package computer.autonet.ml.tensor;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.cpu.CpuTensor;
import computer.autonet.ml.tensor.cpu.HeapPages;
import computer.autonet.port.training.DeviceFootprint;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Computes on the CPU, but holds a model to the rules of a device: it has no tape, forgets tensors after their layer, owns a limited
 * number of pages, and counts uploads and reads. Passes run one at a time.
 */
public final class StrictBackend implements Backend {
    /** Small and odd, so that no pass is one of the CPU's. */
    public static final Batching BATCHING = new Batching(23, 5, 3, 9);

    private final int capacity;
    private final Set<Object> resident = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<OwnPage> held = new HashSet<>();
    private int passes;
    private int mostReads;
    private int wholeRows;
    private int mostPages;

    public StrictBackend(int capacity) {
        this.capacity = capacity;
    }

    /** The distinct weights that a device would have uploaded. */
    public int weights() {
        return resident.size();
    }

    public int passes() {
        return passes;
    }

    /** In any one pass. */
    public int mostReads() {
        return mostReads;
    }

    /** The rows of logits that the host has read. */
    public int wholeRows() {
        return wholeRows;
    }

    public int heldPages() {
        return held.size();
    }

    public int mostPages() {
        return mostPages;
    }

    @Override
    public <R> R run(Function<Ops<?>, R> pass) {
        throw new AssertionError("inference needs no tape");
    }

    @Override
    public synchronized <R> R infer(Function<Ops<?>, R> body) {
        var pass = new Pass();
        R result = body.apply(pass.ops());
        passes++;
        mostReads = Math.max(mostReads, pass.reads);
        return result;
    }

    @Override
    public Batching batching() {
        return BATCHING;
    }

    @Override
    public PageStore openPages(PageStore.Shape shape, DeviceFootprint model) {
        return new OwnPages(new HeapPages(shape, 1));
    }

    private final class OwnPages implements PageStore {
        private final HeapPages heap;

        OwnPages(HeapPages heap) {
            this.heap = heap;
        }

        @Override
        public Page allocate() {
            return new OwnPage(heap.allocate());
        }

        @Override
        public OptionalInt capacity() {
            return OptionalInt.of(capacity);
        }

        @Override
        public void close() {
            held.clear();
        }
    }

    private final class OwnPage extends PageStore.Page {
        private final PageStore.Page contents;

        OwnPage(PageStore.Page contents) {
            this.contents = contents;
            held.add(this);
            mostPages = Math.max(mostPages, held.size());
        }

        PageStore.Page contents() {
            assertThat(held.contains(this)).as("the page is still held").isTrue();
            return contents;
        }

        @Override
        protected PageStore.Page copy() {
            return new OwnPage(contents().copy());
        }

        @Override
        protected void free() {
            assertThat(held.remove(this)).as("a page is freed once").isTrue();
        }
    }

    private final class Pass implements TransformerOps<CpuTensor> {
        private final CpuOps cpu = new CpuOps(1);
        private final Set<CpuTensor> computed = new HashSet<>();
        private final Set<CpuTensor> freed = new HashSet<>();
        private int reads;

        @Override
        @SuppressWarnings("unchecked")
        public Ops<CpuTensor> ops() {
            return watch(Ops.class, cpu);
        }

        private <I> I watch(Class<I> type, Object target) {
            return type.cast(Proxy.newProxyInstance(
                    type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> call(target, method, args)));
        }

        private Object call(Object target, Method method, Object[] args) throws Throwable {
            if (method.getParameterCount() == 0) {
                return method.getName().equals("decoder") ? watch(DecoderOps.class, cpu.decoder()) : this;
            }
            Stream.of(args).forEach(this::use);
            switch (method.getName()) {
                case "parameter", "backward", "crossEntropy", "squaredError" ->
                    throw new AssertionError(method.getName());
                case "frozen" -> resident.add(((FloatMatrix) args[0]).values());
                case "values" -> reads += computed.contains(args[0]) ? 1 : 0;
                default -> {}
            }
            try {
                Object result = method.invoke(target, args);
                if (result instanceof CpuTensor tensor
                        && !Set.of("constant", "frozen").contains(method.getName())) {
                    computed.add(tensor);
                }
                return result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }

        private void use(Object operand) {
            if (operand instanceof FrozenMatrix || operand instanceof float[]) {
                resident.add(operand);
            }
            assertThat(freed.contains(operand))
                    .as("a tensor is read after its layer")
                    .isFalse();
        }

        private CpuTensor produce(CpuTensor tensor) {
            computed.add(tensor);
            return tensor;
        }

        @Override
        public CpuTensor layer(CpuTensor x, UnaryOperator<CpuTensor> layer) {
            Set<CpuTensor> earlier = Set.copyOf(computed);
            CpuTensor result = layer.apply(x);
            computed.stream().filter(tensor -> !earlier.contains(tensor)).forEach(freed::add);
            freed.add(x);
            freed.remove(result);
            return result;
        }

        @Override
        public CpuTensor embed(List<TableLookup> terms, float scale) {
            terms.forEach(term -> use(term.table()));
            return produce(cpu.transformer().embed(terms, scale));
        }

        @Override
        public CpuTensor cachedAttention(
                CacheStep step, int layer, int window, CpuTensor queries, CpuTensor keys, CpuTensor values) {
            List.of(queries, keys, values).forEach(this::use);
            List<CacheStep.Span> spans = step.spans().stream()
                    .map(span -> new CacheStep.Span(
                            span.pages().stream()
                                    .map(page -> ((OwnPage) page).contents())
                                    .toList(),
                            span.firstRow(),
                            span.firstPosition(),
                            span.tokens()))
                    .toList();
            var onHeap = new CacheStep(((OwnPages) step.store()).heap, spans, step.rows());
            return produce(cpu.transformer().cachedAttention(onHeap, layer, window, queries, keys, values));
        }

        @Override
        public List<NextToken> nextTokens(CpuTensor logits, boolean[] greedy) {
            List<NextToken> rows = TransformerOps.super.nextTokens(logits, greedy);
            wholeRows += (int)
                    rows.stream().filter(NextToken.Logits.class::isInstance).count();
            return rows;
        }
    }
}
