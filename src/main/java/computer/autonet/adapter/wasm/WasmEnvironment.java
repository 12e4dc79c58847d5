package computer.autonet.adapter.wasm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.protocol.message.Tag;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** One environment's memory after its start, and the messages {@code Describe}, {@code Task} and {@code Score} (GRPO-01). */
final class WasmEnvironment implements Environment {
    private static final long START_GAS = 500_000_000;
    private static final String OWNER = "environment";
    private static final String MALFORMED = "REPLY_MALFORMED";
    private static final int MAX_FAULT_CHARS = 300;

    /** Saving and restoring this many takes a few milliseconds (GRPO-08). The Lua module has far fewer. */
    private static final int MAX_SAVED_ENTRIES = 100_000;

    /** A model repeats its answers, above all to small tasks. */
    private static final int MAX_CACHED_SCORES = 8_192;

    /**
     * Only gas may end a call (GRPO-02). These threads have a stack for the deepest program, and nobody interrupts them: the runtime
     * would report an interrupt as the program's fault.
     */
    private static final Executor THREADS =
            Executors.newCachedThreadPool(DaemonThreads.named("autonet-environments", 512 << 20));

    /** A reply's {@code Output}, or the reason why there is none. */
    private record Reply(JsonNode output, String fault) {
        static Reply failed(String fault) {
            return new Reply(MissingNode.getInstance(), fault);
        }
    }

    private final ProgramComputer computer;
    private final int gas;
    private final Map<Hash, Score> scores = new LinkedHashMap<>(16, 0.75f, true);

    WasmEnvironment(CompiledModule code, byte[] script, int gas) {
        this.computer = new ProgramComputer(code);
        this.gas = gas;
        if (computer.savedEntries() > MAX_SAVED_ENTRIES) {
            throw new EnvironmentException(
                    "the environment has " + computer.savedEntries() + " globals and table elements",
                    "use at most " + MAX_SAVED_ENTRIES);
        }
        String fault = onOwnThread(() -> start(script));
        if (!fault.isEmpty()) {
            throw new EnvironmentException("the environment does not start: " + fault, "correct the program");
        }
    }

    private String start(byte[] script) {
        String fault = computer.begin(AoMessages.environment(OWNER), START_GAS).fault();
        if (!fault.isEmpty() || script.length == 0) {
            return explain(fault);
        }
        Optional<String> source = AoMessages.text(Bytes.of(script));
        return source.isEmpty()
                ? "its script is not UTF-8"
                : read(computer.call(
                                AoMessages.request(OWNER, List.of(new Tag("Action", "Eval")), source.get()), START_GAS))
                        .fault();
    }

    @Override
    public Description describe() {
        Reply reply = call(List.of(new Tag("Action", "Describe")), "", TASK_GAS);
        if (!reply.fault().isEmpty()) {
            throw new EnvironmentException(
                    "the environment is incomplete: " + reply.fault(), "see docs/models/self-play.md");
        }
        JsonNode chat = reply.output().path("Chat");
        return new Description(
                count(reply.output().path("Levels"), "levels", MAX_LEVELS).orElse(1),
                count(reply.output().path("AnswerTokens"), "answer_tokens", MAX_ANSWER_TOKENS),
                chat.isMissingNode() ? Optional.empty() : Optional.of(chat.asBoolean()),
                reply.output().path("Tasks").asBoolean(true));
    }

    private static OptionalInt count(JsonNode value, String name, int max) {
        if (value.isMissingNode()) {
            return OptionalInt.empty();
        }
        if (!value.canConvertToExactIntegral() || value.doubleValue() < 1 || value.doubleValue() > max) {
            throw new EnvironmentException(
                    "the environment's " + name + " is " + brief(value.toString()),
                    "give a whole number from 1 to " + max);
        }
        return OptionalInt.of(value.intValue());
    }

    @Override
    public Task task(int level, long seed) {
        // Lua's generator takes 31 bits, and starts alike from neighbouring seeds.
        long mixed = new SplittableRandom(new SplittableRandom(seed).nextLong() + level).nextLong() >>> 33;
        Reply reply = call(
                List.of(
                        new Tag("Action", "Task"),
                        new Tag("Level", Integer.toString(level)),
                        new Tag("Seed", Long.toString(mixed))),
                "",
                TASK_GAS);
        JsonNode prompt = reply.output().path("Prompt");
        JsonNode truth = reply.output().path("Truth");
        if (reply.fault().equals(Score.OUT_OF_GAS)) {
            throw taskFailed(level, reply.fault(), "make a task within " + TASK_GAS + " gas");
        }
        if (!reply.fault().isEmpty()) {
            throw taskFailed(level, reply.fault(), "correct the program");
        }
        if (!prompt.isTextual() || prompt.textValue().isEmpty() || !truth.isTextual()) {
            throw taskFailed(level, "it gave no prompt or no truth", "return both as strings");
        }
        byte[] utf8 = truth.textValue().getBytes(StandardCharsets.UTF_8);
        if (utf8.length > MAX_TRUTH_BYTES) {
            throw taskFailed(level, "its truth has " + utf8.length + " bytes", "use at most " + MAX_TRUTH_BYTES);
        }
        return new Task(prompt.textValue(), new String(utf8, StandardCharsets.UTF_8));
    }

    private static EnvironmentException taskFailed(int level, String cause, String remedy) {
        return new EnvironmentException("the environment's task failed at level " + level + ": " + cause, remedy);
    }

    @Override
    public synchronized Score score(byte[] answer, String truth) {
        Hash key = Hash.digest(Hash.digest(truth).toArray(), answer);
        Score score = scores.computeIfAbsent(key, absent -> computeScore(answer, truth));
        if (scores.size() > MAX_CACHED_SCORES) {
            scores.remove(scores.keySet().iterator().next());
        }
        return score;
    }

    private Score computeScore(byte[] answer, String truth) {
        List<Tag> tags = new ArrayList<>();
        tags.add(new Tag("Action", "Score"));
        tags.add(new Tag("AnswerHex", HexFormat.of().formatHex(answer)));
        AoMessages.text(Bytes.of(answer)).ifPresent(text -> tags.add(new Tag("Answer", text)));
        Reply reply = call(tags, truth, gas);
        if (!reply.fault().isEmpty()) {
            return new Score(0, reply.fault());
        }
        JsonNode value = reply.output().path("Score");
        return value.isNumber() && value.doubleValue() >= 0 && value.doubleValue() <= 1
                ? new Score((float) value.doubleValue() + 0f, "")
                : new Score(0, "it gave " + brief(value.asText("nothing")) + " instead of a number from 0 to 1");
    }

    private Reply call(List<Tag> tags, String data, long limit) {
        return read(send(AoMessages.request("trainer", tags, data), limit));
    }

    /** Passes one message to the program, and restores its memory. */
    synchronized ProgramComputer.Returned send(byte[] request, long limit) {
        return onOwnThread(() -> computer.trying(() -> computer.call(request, limit)));
    }

    /** A failure of this machine, such as a full heap, is thrown and never becomes a reply. */
    private static <T> T onOwnThread(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, THREADS).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e;
        }
    }

    /** The Lua module can only print, so {@code Output} may also hold its fields as JSON text in {@code data}. */
    private static Reply read(ProgramComputer.Returned returned) {
        if (!returned.fault().isEmpty()) {
            return Reply.failed(explain(returned.fault()));
        }
        try {
            JsonNode reply = JSON.readTree(returned.reply().toArray());
            if (!reply.isObject()) {
                return Reply.failed(explain(MALFORMED));
            }
            String error = reply.path("Error").asText("");
            if (!error.isEmpty()) {
                return Reply.failed(brief(error));
            }
            JsonNode output = reply.path("Output");
            JsonNode printed = output.path("data");
            return new Reply(printed.isTextual() ? JSON.readTree(printed.textValue()) : output, "");
        } catch (IOException malformed) {
            return Reply.failed(explain(MALFORMED));
        }
    }

    private static String explain(String fault) {
        return switch (fault) {
            case "" -> "";
            case ProgramComputer.OUT_OF_GAS -> Score.OUT_OF_GAS;
            default -> "it ended with " + fault;
        };
    }

    private static String brief(String text) {
        return text.length() > MAX_FAULT_CHARS ? text.substring(0, MAX_FAULT_CHARS) + "..." : text;
    }
}
