package computer.autonet.ml.data.text;

import ai.djl.engine.EngineException;
import ai.djl.huggingface.tokenizers.Encoding;
import ai.djl.huggingface.tokenizers.HuggingFaceTokenizer;
import ai.djl.huggingface.tokenizers.jni.TokenizersLibrary;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataException.Reason;
import computer.autonet.ml.training.djl.TorchLibrary;
import computer.autonet.port.file.NativeLoadFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.ref.Reference;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/** Turns text into token ids, with special tokens and without padding. */
public final class TextTokenizer implements AutoCloseable {
    /** The range of lengths that leaves room for special tokens and that BERT models read. */
    public static final int MIN_TOKENS = 8;

    public static final int MAX_TOKENS = 512;

    static {
        // Without these DJL sends telemetry, and downloads a CUDA library on a machine with a GPU.
        System.setProperty("ai.djl.offline", "true");
        System.setProperty("OPT_OUT_TRACKING", "true");
        System.setProperty("RUST_FLAVOR", "cpu");
        System.getProperties()
                .putIfAbsent("DJL_CACHE_DIR", TorchLibrary.defaultCache().toString());
    }

    /**
     * A text or a pair of texts, after truncation.
     *
     * @param firstSegment how many tokens come before the first of another type than 0
     * @param ordinary how many tokens stand for text
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Tokens(int[] ids, int firstSegment, int ordinary, boolean cut) {}

    private final TokenizerLease lease;
    private final HuggingFaceTokenizer tokenizer;

    /** Loads the content of a {@code tokenizer.json}. Its own padding and truncation are overridden. */
    public TextTokenizer(byte[] definition, int maxTokens) {
        this(definition, maxTokens, MAX_TOKENS);
    }

    TextTokenizer(byte[] definition, int maxTokens, int limit) {
        if (maxTokens < MIN_TOKENS || maxTokens > limit) {
            throw new DataException(
                    Reason.MODEL_UNSUPPORTED,
                    "the model reads texts of " + maxTokens + " tokens",
                    "use " + MIN_TOKENS + " to " + limit);
        }
        lease = new TokenizerLease(
                definition,
                Map.of(
                        "padding",
                        "false",
                        "truncation",
                        "true",
                        "stride",
                        "0",
                        "modelMaxLength",
                        Integer.toString(limit),
                        "maxLength",
                        Integer.toString(maxTokens)));
        tokenizer = lease.library();
    }

    /** Every tokenizer is created here, so that DJL is offline first. */
    static HuggingFaceTokenizer load(byte[] definition, Map<String, String> options) {
        try {
            return HuggingFaceTokenizer.newInstance(new ByteArrayInputStream(definition), options);
        } catch (EngineException | LinkageError e) {
            var failure = NativeLoadFailure.of(e, "set XDG_CACHE_HOME to a writable folder that is not mounted noexec");
            throw new DataException(
                    Reason.MODEL_UNSUPPORTED,
                    "the tokenizer's native library cannot be loaded from " + System.getProperty("DJL_CACHE_DIR") + " ("
                            + failure.cause() + ")",
                    failure.remedy(),
                    e);
        } catch (IOException | RuntimeException e) {
            throw unusable(e);
        }
    }

    public int[] encode(String text) {
        long[] wide = ids(tokenizer, text, true);
        int[] ids = new int[wide.length];
        Arrays.setAll(ids, i -> Math.toIntExact(wide[i]));
        return ids;
    }

    /** As {@link #encode(String)}, and runs {@code onTruncation} if the text is too long. */
    public int[] encode(String text, Runnable onTruncation) {
        Tokens tokens = tokens(Optional.empty(), text);
        if (tokens.cut) {
            onTruncation.run();
        }
        return tokens.ids;
    }

    /** Empty if the text would be truncated. */
    public Optional<int[]> encodeWhole(String text) {
        return Optional.of(tokens(Optional.empty(), text))
                .filter(tokens -> !tokens.cut)
                .map(Tokens::ids);
    }

    /**
     * Tokenizes a text, or the pair of {@code first} and the text, of which the longer is cut first. It calls the native library
     * directly, because an {@link Encoding} makes a string and a span for every token, each with several JNI calls.
     */
    Tokens tokens(Optional<String> first, String text) {
        TokenizersLibrary library = TokenizersLibrary.LIB;
        long encoding;
        try {
            encoding = first.isPresent()
                    ? library.encodeDual(tokenizer.getHandle(), first.get(), text, true)
                    : library.encode(tokenizer.getHandle(), text, true);
        } catch (RuntimeException e) {
            throw unusable(e);
        }
        try {
            long[] wide = library.getTokenIds(encoding);
            long[] types = library.getTypeIds(encoding);
            long[] special = library.getSpecialTokenMask(encoding);
            int[] ids = new int[wide.length];
            int firstSegment = 0;
            int ordinary = 0;
            for (int i = 0; i < ids.length; i++) {
                ids[i] = Math.toIntExact(wide[i]);
                firstSegment += firstSegment == i && types[i] == 0 ? 1 : 0;
                ordinary += special[i] == 0 ? 1 : 0;
            }
            return new Tokens(ids, firstSegment, ordinary, library.getOverflowCount(encoding) > 0);
        } finally {
            library.deleteEncoding(encoding);
            // The tokenizer's finalizer frees its handle.
            Reference.reachabilityFence(tokenizer);
        }
    }

    /** The ids of a text, without the cost of an {@link Encoding}. */
    static long[] ids(HuggingFaceTokenizer tokenizer, String text, boolean addSpecialTokens) {
        TokenizersLibrary library = TokenizersLibrary.LIB;
        try {
            long encoding = library.encode(tokenizer.getHandle(), text, addSpecialTokens);
            long[] ids = library.getTokenIds(encoding);
            library.deleteEncoding(encoding);
            return ids;
        } catch (RuntimeException e) {
            throw unusable(e);
        } finally {
            Reference.reachabilityFence(tokenizer);
        }
    }

    /** The tokens with their positions in the text. */
    Encoding encoding(String text) {
        try {
            return tokenizer.encode(text);
        } catch (RuntimeException e) {
            throw unusable(e);
        }
    }

    TokenizerLease lease() {
        return lease;
    }

    static DataException unusable(Exception cause) {
        return new DataException(
                Reason.MODEL_MALFORMED,
                "the model's tokenizer.json is unusable (" + cause.getMessage() + ")",
                "fetch the model again",
                cause);
    }

    @Override
    public void close() {
        lease.close();
    }
}
