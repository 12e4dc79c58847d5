package computer.autonet.ml.tensor;

import computer.autonet.ml.tensor.kernel.Gemm;
import computer.autonet.ml.tensor.kernel.PageKernel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;

/**
 * The attention keys and values of one sequence, in pages (Kwon et al., 2023). Sequences with a common prefix share its pages, and
 * one that is about to write to a shared page copies it first. For one thread at a time.
 */
public final class KeyValueCache implements AutoCloseable {
    public static final int PAGE_TOKENS = PageKernel.COLUMNS;

    private final PageStore store;
    private final List<PageStore.Page> pages = new ArrayList<>();
    private int length;

    /** An empty cache. */
    public KeyValueCache(PageStore store) {
        this.store = store;
    }

    public static int pagesFor(int tokens) {
        return Gemm.ceilDiv(tokens, PAGE_TOKENS);
    }

    PageStore store() {
        return store;
    }

    public int length() {
        return length;
    }

    public List<PageStore.Page> pages() {
        return Collections.unmodifiableList(pages);
    }

    /** An independent cache of the first {@code tokens}. It takes no new page until one of the two grows. */
    public KeyValueCache prefix(int tokens) {
        Objects.checkFromToIndex(0, tokens, length);
        var prefix = new KeyValueCache(store);
        prefix.pages.addAll(pages.subList(0, pagesFor(tokens)));
        prefix.pages.forEach(PageStore.Page::hold);
        prefix.length = tokens;
        return prefix;
    }

    void extend(int tokens) {
        int last = pages.size() - 1;
        if (length % PAGE_TOKENS != 0 && pages.get(last).isShared()) {
            pages.set(last, pages.get(last).copy()).release();
        }
        length += tokens;
        while (pages.size() < pagesFor(length)) {
            pages.add(store.allocate());
        }
    }

    /** Gives up the pages, and leaves the cache empty. */
    @Override
    public void close() {
        pages.forEach(PageStore.Page::release);
        pages.clear();
        length = 0;
    }
}
