package computer.autonet.ml.data.text;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A tokenizer for one reader at a time. The latest large one stays loaded, because a server needs it again for each request. */
public final class TokenizerLease implements AutoCloseable {
    /** An English vocabulary is smaller, and loads quickly. */
    private static final int LARGE_BYTES = 4 << 20;

    private static final AtomicReference<@Nullable TokenizerLease> IDLE = new AtomicReference<>();

    private final byte[] definition;
    private final int maxTokens;
    private final TextTokenizer tokenizer;

    private TokenizerLease(byte[] definition, int maxTokens) {
        this.definition = definition;
        this.maxTokens = maxTokens;
        this.tokenizer = new TextTokenizer(definition, maxTokens);
    }

    /** The caller must close it exactly once. */
    public static TokenizerLease of(byte[] definition, int maxTokens) {
        TokenizerLease idle = IDLE.get();
        return idle != null
                        && idle.maxTokens == maxTokens
                        && Arrays.equals(idle.definition, definition)
                        && IDLE.compareAndSet(idle, null)
                ? idle
                : new TokenizerLease(definition, maxTokens);
    }

    public TextTokenizer tokenizer() {
        return tokenizer;
    }

    @Override
    public void close() {
        TokenizerLease surplus = definition.length < LARGE_BYTES ? this : IDLE.getAndSet(this);
        if (surplus != null) {
            surplus.tokenizer.close();
        }
    }
}
