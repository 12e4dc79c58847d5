package computer.autonet.ml.tensor;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A back end's memory for the keys and values of one decoder, in pages of {@link KeyValueCache#PAGE_TOKENS} tokens in all layers. The
 * layout of a page is the back end's. Pages are allocated, copied and freed between passes.
 */
public interface PageStore extends AutoCloseable {
    /** @param heads the heads of keys and values in each layer */
    record Shape(int layers, int heads, int headSize) {
        /** The size of a page without padding. */
        public long pageBytes() {
            return 2L * Float.BYTES * layers * heads * headSize * KeyValueCache.PAGE_TOKENS;
        }
    }

    /** One page, compared by identity. {@link KeyValueCache} counts its holders. */
    abstract class Page {
        private final AtomicInteger holders = new AtomicInteger(1);

        /** A new page of the same store with the same contents. */
        protected abstract Page copy();

        /** Called once, when the last holder has gone. The store may already be closed. */
        protected abstract void free();

        final void hold() {
            holders.incrementAndGet();
        }

        final void release() {
            if (holders.decrementAndGet() == 0) {
                free();
            }
        }

        final boolean isShared() {
            return holders.get() > 1;
        }
    }

    /** A page with undefined contents. */
    Page allocate();

    /** How many pages it can hold at present, those in use included; empty if they are on the heap, which its user budgets. */
    OptionalInt capacity();

    /** Frees all pages, also those that are still held. */
    @Override
    void close();
}
