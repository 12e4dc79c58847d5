package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Image;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.StreamSupport;

/** Random messages to a program in Lua. On every engine it gives the same answers for the same gas, and remembers the same. */
record Conversation(List<byte[]> messages) {
    /** The stack of a thread that runs programs: for all calls that the gas allows. */
    static final long STACK = 512 << 20;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int EXPORTS = 7;
    private static final int HEAD_BYTES = 8;

    /** After so many messages it goes on from an image, as if another node had computed until then. */
    private static final int IMAGED = 100;

    private static final Image.Head IMAGE = new Image.Head(Hash.digest("program"), 0);

    /** Gas of one message: enough for all that come to an end. */
    private static final long LIMIT = 20_000_000;

    private static final byte[] START =
            "{\"Process\":{\"Id\":\"me\",\"Owner\":\"alice\",\"Tags\":[]},\"Module\":{\"Id\":\"lua\"}}"
                    .getBytes(StandardCharsets.UTF_8);

    /**
     * What came of a conversation.
     *
     * @param answers hash or fault, and gas of each
     * @param pages a hash over the memory that was written
     */
    record Past(List<String> answers, String pages) {}

    static Conversation of(long seed, int count) throws IOException {
        var random = new SplittableRandom(seed);
        List<byte[]> messages = new ArrayList<>();
        messages.add(message(0, "x, s, t = 1, '', {}"));
        for (int i = 1; i < count; i++) {
            messages.add(message(i, LuaLines.next(random)));
        }
        return new Conversation(messages);
    }

    private static byte[] message(int number, String code) throws IOException {
        ObjectNode message = JSON.createObjectNode()
                .put("Id", "message-" + number)
                .put("Target", "me")
                .put("From", "alice")
                .put("Owner", "alice")
                .put("Timestamp", number)
                .put("Nonce", number)
                .put("Data", code);
        message.putArray("Tags").addObject().put("name", "Action").put("value", "Eval");
        return JSON.writeValueAsBytes(message);
    }

    // Elsewhere

    Past on(OtherEngine engine) throws IOException, InterruptedException, UnusableModule {
        ObjectNode task = JSON.createObjectNode().put("limit", LIMIT);
        ArrayNode given = task.putObject("program")
                .put("module", withTable(Meter.rewrite(Lua.MODULE.toArray(), Imports.names())))
                .put("start", START)
                .putArray("messages");
        messages.forEach(given::add);
        JsonNode past = engine.run(task);
        List<String> answers = StreamSupport.stream(past.get("answers").spliterator(), false)
                .map(JsonNode::asText)
                .toList();
        return new Past(answers, past.get("pages").asText());
    }

    /** Has a module export its table, where scripts find what {@code autonet.try} calls. */
    private static byte[] withTable(byte[] module) throws UnusableModule {
        var in = new ModuleReader(module);
        in.skip(HEAD_BYTES);
        while (true) {
            int from = in.at();
            int section = in.octet();
            int end = in.count() + in.at();
            if (section == EXPORTS) {
                var exports = new ModuleWriter()
                        .number(in.count() + 1L)
                        .name("table")
                        .octets(1, 0)
                        .bytes(in.between(in.at(), end));
                return new ModuleWriter()
                        .bytes(in.between(0, from))
                        .octets(EXPORTS)
                        .sized(exports.toBytes())
                        .bytes(in.between(end, module.length))
                        .toBytes();
            }
            in.goTo(end);
        }
    }

    // Here

    Past compiled() throws InterruptedException, ExecutionException, UnusableModule {
        return here(CompiledModule.compiled(Lua.MODULE.toArray(), Optional.empty()));
    }

    Past interpreted() throws InterruptedException, ExecutionException, UnusableModule {
        return here(CompiledModule.interpreted(Lua.MODULE.toArray()));
    }

    private Past here(CompiledModule code) throws InterruptedException, ExecutionException {
        var past = new FutureTask<>(() -> run(code));
        new Thread(null, past, "program", STACK).start();
        return past.get();
    }

    private Past run(CompiledModule code) {
        var program = new ProgramComputer(code);
        assertThat(program.begin(START, LIMIT).fault()).isEmpty();
        List<String> answers = new ArrayList<>();
        for (byte[] message : messages) {
            Answer answer = program.handle(message, LIMIT);
            String said = answer.fault().isEmpty()
                    ? Hash.digest(answer.reply().toArray()).toHex()
                    : answer.fault();
            answers.add(said + " for " + answer.gas());
            if (answers.size() % IMAGED == 0) {
                var next = new ProgramComputer(code);
                next.load(program.image(IMAGE));
                assertThat(next.root()).isEqualTo(program.root());
                program = next;
            }
        }
        return new Past(answers, pages(program.image(IMAGE)));
    }

    /** A hash over the pages of an image. */
    private static String pages(Bytes image) {
        ByteBuffer bytes = ByteBuffer.wrap(image.toArray());
        int from = Image.Head.size() + 2 * Integer.BYTES;
        int size = bytes.getInt(from - Integer.BYTES) * (Integer.BYTES + PagedMemory.PAGE);
        return Hash.digest(Arrays.copyOfRange(bytes.array(), from, from + size)).toHex();
    }
}
