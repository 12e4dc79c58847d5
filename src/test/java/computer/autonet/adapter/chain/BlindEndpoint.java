package computer.autonet.adapter.chain;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;

/** A loopback endpoint before a test's own chain that behaves like a pruned or lagging node, without any error. */
public final class BlindEndpoint implements AutoCloseable {
    private static final String BLOCK = "eth_getBlockByNumber";

    private final FaultyRpcProxy proxy;

    public BlindEndpoint(URI chain) throws IOException {
        proxy = new FaultyRpcProxy(chain);
    }

    public static long height(URI chain) {
        return Long.decode(new JsonRpc(chain)
                .call("eth_blockNumber", List.of(), LocalChain.TIMEOUT)
                .asText());
    }

    public URI url() {
        return proxy.url();
    }

    public static void mine(URI chain, int blocks) {
        new JsonRpc(chain).call("anvil_mine", List.of(blocks), LocalChain.TIMEOUT);
    }

    public int requests() {
        return proxy.requests();
    }

    /**
     * Serves logs from a node with its own newest block, which is asked for at each request.
     *
     * @param refuses whether a range beyond that block is an error, or is cut silently
     */
    public void serveLogsUpTo(LongSupplier newest, boolean refuses) {
        proxy.on("eth_getLogs", call -> {
            long head = newest.getAsLong();
            var filter = (ObjectNode) call.parameter();
            String end = filter.get("toBlock").asText();
            long to = end.equals("latest") ? head : Long.decode(end);
            long from = Long.decode(filter.get("fromBlock").asText());
            if (refuses && Math.max(from, to) > head) {
                call.error(-32602, "block range extends beyond current head block");
            } else if (from > head) {
                call.answer(Map.of("result", List.of()));
            } else {
                filter.put("toBlock", "0x" + Long.toHexString(Math.min(to, head)));
                call.pass();
            }
        });
    }

    public void pruneUpTo(long block) {
        drop(log -> Long.decode(log.get("blockNumber").asText()) <= block);
    }

    public void drop(Event... events) {
        List<String> topics = Arrays.stream(events).map(EventEncoder::encode).toList();
        drop(log -> topics.contains(log.at("/topics/0").asText()));
    }

    private void drop(Predicate<JsonNode> lost) {
        proxy.on("eth_getLogs", call -> {
            ObjectNode answer = call.forward();
            var logs = (ArrayNode) answer.get("result");
            for (int i = logs.size() - 1; i >= 0; i--) {
                if (lost.test(logs.get(i))) {
                    logs.remove(i);
                }
            }
            call.answer(answer);
        });
    }

    /** Names an old block as the newest, while contracts still answer with their current state. */
    public void serveHead(long block) {
        proxy.on("eth_blockNumber", call -> call.quantity(block));
        proxy.on(BLOCK, call -> call.replacing("latest", block).pass());
    }

    /** Answers everything as a node that stopped syncing at this block. */
    public void freezeAt(long block) {
        serveHead(block);
        proxy.on("eth_call", call -> call.replacing("latest", block).pass());
    }

    public void dateBlocks(long seconds) {
        proxy.on(BLOCK, call -> {
            ObjectNode answer = call.forward();
            ((ObjectNode) answer.get("result")).put("timestamp", "0x" + Long.toHexString(seconds));
            call.answer(answer);
        });
    }

    /** Answers as another chain, whose finality stalls at this block. */
    public void asPublicChain(long chainId, long finalized) {
        proxy.on("eth_chainId", call -> call.quantity(chainId));
        proxy.on(BLOCK, call -> call.replacing("finalized", finalized).pass());
    }

    public void heal() {
        List.of("eth_getLogs", "eth_blockNumber", "eth_call", BLOCK).forEach(proxy::heal);
    }

    @Override
    public void close() {
        proxy.close();
    }
}
