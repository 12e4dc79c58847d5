package computer.autonet.ml.tensor;

import java.util.ArrayList;
import java.util.List;

/** The next tokens of several sequences, as the {@code rows} of one pass. Only one span holds a page that the step writes. */
public record CacheStep(PageStore store, List<Span> spans, int rows) {
    /**
     * The rows from {@code firstRow} on are a sequence's tokens from {@code firstPosition} on. Position p is in the page p ÷ {@link
     * KeyValueCache#PAGE_TOKENS}.
     */
    public record Span(List<PageStore.Page> pages, int firstRow, int firstPosition, int tokens) {}

    /** Extends distinct caches of one store by these numbers of tokens. The pass must then store them in every layer. */
    public static CacheStep extend(List<KeyValueCache> caches, int... tokens) {
        if (caches.stream().distinct().count() < caches.size()) {
            throw new IllegalArgumentException("a sequence occurs twice in a batch");
        }
        PageStore store = caches.get(0).store();
        List<Span> spans = new ArrayList<>();
        int rows = 0;
        for (int i = 0; i < caches.size(); i++) {
            KeyValueCache cache = caches.get(i);
            if (!cache.store().equals(store)) {
                throw new IllegalArgumentException("a batch has sequences of two decoders");
            }
            int first = cache.length();
            cache.extend(tokens[i]);
            spans.add(new Span(List.copyOf(cache.pages()), rows, first, tokens[i]));
            rows += tokens[i];
        }
        return new CacheStep(store, List.copyOf(spans), rows);
    }
}
