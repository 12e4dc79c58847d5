package computer.autonet.adapter.wasm;

import com.dylibso.chicory.runtime.Instance;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.StreamSupport;

/** Modules whose function {@code handle} is called with pairs of numbers, here and on another engine. */
final class Functions {
    private final List<byte[]> modules;
    private final List<int[]> pairs;
    private final int compiled;
    private final FutureTask<List<List<String>>> here = new FutureTask<>(this::run);

    /** @param compiled one module in so many is compiled, which takes longer; the others are interpreted */
    Functions(List<byte[]> modules, List<int[]> pairs, int compiled) {
        this.modules = List.copyOf(modules);
        this.pairs = List.copyOf(pairs);
        this.compiled = compiled;
    }

    /** What each gives here; nothing of a module that is refused. This is computed once, for all engines. */
    List<List<String>> here() throws InterruptedException, ExecutionException {
        new Thread(null, here, "functions", Conversation.STACK).start();
        return here.get();
    }

    private List<List<String>> run() {
        List<List<String>> all = new ArrayList<>();
        for (byte[] module : modules) {
            all.add(said(module, all.size() % compiled == 0));
        }
        return all;
    }

    private List<String> said(byte[] module, boolean compile) {
        try {
            Instance program = (compile
                            ? CompiledModule.compiled(module, Optional.empty())
                            : CompiledModule.interpreted(module))
                    .instance();
            return pairs.stream()
                    .map(pair -> TestModule.outcome(program, pair[0], pair[1]))
                    .toList();
        } catch (UnusableModule e) {
            return List.of();
        }
    }

    /** Where an engine says otherwise than what runs here. */
    List<String> differences(OtherEngine engine) throws Exception {
        ObjectNode task = new ObjectMapper().createObjectNode().put("limit", TestModule.LIMIT);
        ArrayNode given = task.putArray("pairs");
        pairs.forEach(pair -> given.addArray().add(pair[0]).add(pair[1]));
        ArrayNode rewritten = task.putArray("functions");
        List<List<String>> here = here();
        List<List<String>> accepted = new ArrayList<>();
        for (int i = 0; i < modules.size(); i++) {
            if (!here.get(i).isEmpty()) {
                accepted.add(here.get(i));
                rewritten.add(Meter.rewrite(modules.get(i), Imports.names()));
            }
        }
        JsonNode others = engine.run(task);
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < accepted.size(); i++) {
            List<String> said = StreamSupport.stream(others.get(i).spliterator(), false)
                    .map(JsonNode::asText)
                    .toList();
            if (!accepted.get(i).equals(said)) {
                differences.add(i + ": here " + accepted.get(i) + ", " + engine + " " + said);
            }
        }
        return differences;
    }
}
