package computer.autonet.ml.data.text;

import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/**
 * One user's share of a loaded {@code tokenizer.json}. Loading takes far longer than tokenizing a text, so all users of equal files
 * and options share one native tokenizer, and the latest unused ones stay loaded for the next call. Thread-safe.
 */
final class TokenizerLease implements AutoCloseable {
    /** Enough for an encoder, a reranker and a language model that take turns. */
    static final int MAX_IDLE = 4;

    /** Of the unused tokenizers' files, which take about ten times as much when loaded. The latest one may exceed it. */
    static final int MAX_IDLE_BYTES = 8 << 20;

    /** The most recently released first. Its monitor also guards the counts of users. */
    private static final Deque<Loaded> LOADED = new ArrayDeque<>();

    private static final class Loaded {
        final byte[] definition;
        final Map<String, String> options;
        final Map<Class<?>, Object> parts = new HashMap<>();
        int users;

        Loaded(byte[] definition, Map<String, String> options) {
            this.definition = definition;
            this.options = options;
        }
    }

    private final Loaded shared;
    private final AtomicBoolean closed = new AtomicBoolean();

    /** Loads nothing yet. The {@code definition} must not change afterwards. */
    TokenizerLease(byte[] definition, Map<String, String> options) {
        synchronized (LOADED) {
            shared = LOADED.stream()
                    .filter(each -> each.options.equals(options) && Arrays.equals(each.definition, definition))
                    .findFirst()
                    .orElseGet(() -> new Loaded(definition, options));
            LOADED.remove(shared);
            LOADED.addFirst(shared);
            shared.users++;
        }
    }

    /** The native tokenizer, which only this class may close. */
    HuggingFaceTokenizer library() {
        return part(HuggingFaceTokenizer.class, definition -> TextTokenizer.load(definition, shared.options));
    }

    /** The one value of this type that is read from the definition. If that fails, the lease is closed. */
    <T> T part(Class<T> type, Function<byte[], T> reader) {
        try {
            synchronized (shared) {
                return type.cast(shared.parts.computeIfAbsent(type, absent -> reader.apply(shared.definition)));
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public void close() {
        if (closed.getAndSet(true)) {
            return;
        }
        synchronized (LOADED) {
            shared.users--;
            LOADED.remove(shared);
            LOADED.addFirst(shared);
            freeSurplus();
        }
    }

    private static void freeSurplus() {
        int idle = 0;
        long bytes = 0;
        for (var all = LOADED.iterator(); all.hasNext(); ) {
            Loaded each = all.next();
            if (each.users > 0) {
                continue;
            }
            bytes += each.definition.length;
            if (++idle > MAX_IDLE || (idle > 1 && bytes > MAX_IDLE_BYTES)) {
                all.remove();
                if (each.parts.get(HuggingFaceTokenizer.class) instanceof HuggingFaceTokenizer library) {
                    library.close();
                }
            }
        }
    }
}
