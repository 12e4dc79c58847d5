package computer.autonet.ml.language;

import computer.autonet.ml.model.llama.LlamaDecoder.Sequence;
import computer.autonet.ml.tensor.KeyValueCache;
import computer.autonet.ml.tensor.PageStore;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** The sequences of ended requests, from which later requests of the same owner fork (LLAMA-07). For one thread at a time. */
final class PrefixCache {
    /** A sequence with its tokens; the array may be longer. */
    private static final class Entry {
        private final String owner;
        private final int[] tokens;
        private Sequence sequence;

        Entry(String owner, int[] tokens, Sequence sequence) {
            this.owner = owner;
            this.tokens = tokens;
            this.sequence = sequence;
        }

        /** How many of the first {@code length} of these tokens it has; none for another owner. */
        int common(String otherOwner, int[] other, int length) {
            return owner.equals(otherOwner) ? commonPrefix(tokens, other, Math.min(length, sequence.length())) : 0;
        }
    }

    /** The oldest first. A request that uses an entry adds a newer one, which holds the pages that it used. */
    private final List<Entry> entries = new ArrayList<>();

    /** The number of entries that hold each page. */
    private final IdentityHashMap<PageStore.Page, Integer> holders = new IdentityHashMap<>();

    /** The number of equal tokens at the start of both arrays, up to {@code limit}. */
    static int commonPrefix(int[] a, int[] b, int limit) {
        int mismatch = Arrays.mismatch(a, 0, limit, b, 0, limit);
        return mismatch < 0 ? limit : mismatch;
    }

    int pages() {
        return holders.size();
    }

    /** A new sequence with the longest cached prefix of {@code tokens} that has {@code min} to {@code max} tokens, if any. */
    Optional<Sequence> fork(String owner, int[] tokens, int min, int max) {
        Entry best = null;
        int longest = min;
        for (Entry entry : entries) {
            int common = entry.common(owner, tokens, max);
            if (common > 0 && common >= longest) {
                best = entry;
                longest = common;
            }
        }
        return best == null ? Optional.empty() : Optional.of(best.sequence.fork(longest));
    }

    /** Takes over a sequence, which has the first of these tokens. The caller then calls {@link #shrinkTo}. */
    void add(String owner, int[] tokens, Sequence sequence) {
        if (sequence.length() == 0) {
            sequence.close();
            return;
        }
        var added = new Entry(owner, tokens, sequence);
        for (Entry entry : List.copyOf(entries)) {
            int common = entry.common(owner, added.tokens, added.sequence.length());
            boolean contains = common == added.sequence.length();
            if (contains || common == entry.sequence.length()) {
                entries.remove(entry);
                count(entry, -1);
                (contains ? added : entry).sequence.close();
                added = contains ? entry : added;
            }
        }
        entries.add(added);
        count(added, 1);
    }

    /** Evicts pages from the end of the oldest sequences, whose starts are more likely to recur. Returns their number. */
    int shrinkTo(int maxPages) {
        int before = pages();
        while (pages() > maxPages) {
            Entry oldest = entries.get(0);
            int kept = oldest.sequence.pages().size() - (pages() - maxPages);
            count(oldest, -1);
            try (Sequence whole = oldest.sequence) {
                if (kept > 0) {
                    oldest.sequence = whole.fork(kept * KeyValueCache.PAGE_TOKENS);
                    count(oldest, 1);
                } else {
                    entries.remove(0);
                }
            }
        }
        return before - pages();
    }

    private void count(Entry entry, int change) {
        for (PageStore.Page page : entry.sequence.pages()) {
            holders.merge(page, change, (held, more) -> held + more == 0 ? null : held + more);
        }
    }
}
