package computer.autonet.ml.device;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The queries of a pass, divided into the tasks of one kernel of attend.cl, and into launches whose scores fit the pass's limit. */
final class AttentionTasks {
    private static final int MAX_TASKS_PER_LAUNCH = 65_535;

    /** The two kernels. */
    @SuppressWarnings("ImmutableEnumChecker") // A program never changes.
    enum Kind {
        /** Up to a tile of queries of one head. */
        TILES("attend_tiles", DeviceQueue.TILE, DeviceQueue.TILE),
        /** One token of up to four heads that share their keys. */
        TOKENS("attend_tokens", 1, 4);

        private final KernelProgram program;
        private final int tokens;
        private final int scoresPerKey;

        Kind(String program, int tokens, int scoresPerKey) {
            this.program = KernelProgram.named(program);
            this.tokens = tokens;
            this.scoresPerKey = scoresPerKey;
        }

        /** A few tokens would leave most of a tile empty. */
        static Kind inPages(int tokens, int headSize) {
            return tokens <= 4 && headSize <= TOKENS.program.lanes() ? TOKENS : TILES;
        }
    }

    /**
     * The heads of a layer.
     *
     * @param group the query heads for each head of keys
     * @param window the most keys that a causal query sees
     */
    record Layer(int heads, int group, int headSize, int window) {}

    /** The first tasks of a launch, and the scores that all its tasks have for one head. */
    private static final class Launch {
        final int firstTask;
        int tasks;
        int scores;

        Launch(int firstTask) {
            this.firstTask = firstTask;
        }
    }

    private final DeviceTape tape;
    private final Kind kind;
    private final Layer layer;

    /** The work-groups for each task. */
    private final int across;

    private final IntStream.Builder tasks = IntStream.builder();
    private final List<Launch> launches = new ArrayList<>();
    private int count;
    private @Nullable DeviceBuffer table;

    AttentionTasks(DeviceTape tape, Kind kind, Layer layer) {
        this.tape = tape;
        this.kind = kind;
        this.layer = layer;
        this.across = kind == Kind.TILES ? layer.heads() : layer.heads() / layer.group() * ((layer.group() + 3) / 4);
    }

    /** Adds a sequence whose tokens all see each other. */
    void addWhole(int row, int length) {
        for (int i = 0; i < length; i += kind.tokens) {
            add(row + i, i, Math.min(kind.tokens, length - i), 0, length, row);
        }
    }

    /** Adds the next tokens of a sequence whose page numbers start at {@code source} in the table of pages. */
    void addCausal(int row, int position, int tokens, int source) {
        for (int i = 0; i < tokens; i += kind.tokens) {
            int queries = Math.min(kind.tokens, tokens - i);
            int firstKey = Math.max(0, position + i + 1 - layer.window()) / DeviceQueue.TILE * DeviceQueue.TILE;
            add(row + i, position + i, queries, firstKey, position + i + queries, source);
        }
    }

    private void add(int row, int position, int queries, int firstKey, int end, int source) {
        int scores = (end - firstKey) * kind.scoresPerKey;
        if (launches.isEmpty() || isFull(launches.get(launches.size() - 1), scores)) {
            launches.add(new Launch(count));
        }
        Launch launch = launches.get(launches.size() - 1);
        tasks.add(row).add(position).add(queries).add(end).add(source).add(launch.scores);
        launch.tasks++;
        launch.scores += scores;
        count++;
    }

    private boolean isFull(Launch launch, int more) {
        return launch.tasks == MAX_TASKS_PER_LAUNCH
                || (long) across * (launch.scores + more) > tape.limits().maxChunk();
    }

    /**
     * Runs all tasks for one layer. None can be added afterwards.
     *
     * @param operands the kernel's arguments from {@code queries} on
     */
    void run(@Nullable Object... operands) {
        if (launches.isEmpty()) {
            return;
        }
        if (table == null) {
            table = tape.table(tasks.build().toArray());
        }
        int most = launches.stream().mapToInt(launch -> launch.scores).max().orElseThrow();
        DeviceBuffer scratch = tape.memory().lease(Math.multiplyExact(across, most));
        float scale = (float) (1 / Math.sqrt(layer.headSize()));
        for (Launch launch : launches) {
            tape.queue()
                    .launch(
                            kind.program,
                            "attend",
                            across,
                            launch.tasks,
                            1,
                            List.of(layer.heads(), layer.group(), layer.headSize(), layer.window(), scale),
                            List.of(table, launch.firstTask, launch.scores, scratch),
                            Arrays.asList(operands));
        }
        tape.memory().release(scratch);
    }
}
