package computer.autonet.engine.work.training;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Caches the most recent results of a deterministic computation, within a size limit. */
public final class Memoizer<K, V> {
    private final long most;
    private final ToLongFunction<V> size;

    /** What is under way and what is kept, the least recently used first. */
    private final Map<K, CompletableFuture<V>> results = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * @param most that is kept in all
     * @param size of a result; one of size 0 is given to those who wait for it, and then forgotten
     */
    Memoizer(long most, ToLongFunction<V> size) {
        this.most = most;
        this.size = size;
    }

    /** @param work done again for this asker if another's has failed, which may have been its own fault */
    public CompletionStage<V> get(K key, Supplier<? extends CompletionStage<V>> work) {
        CompletableFuture<V> mine = new CompletableFuture<>();
        CompletableFuture<V> known;
        synchronized (results) {
            known = results.putIfAbsent(key, mine);
        }
        if (known != null) {
            return known.exceptionallyCompose(failure -> work.get());
        }
        begun(work).whenComplete((result, failure) -> {
            if (failure != null) {
                forget(key);
                mine.completeExceptionally(failure);
                return;
            }
            mine.complete(result);
            if (size.applyAsLong(result) == 0) {
                forget(key);
            } else {
                makeRoom();
            }
        });
        return mine.copy();
    }

    private static <V> CompletionStage<V> begun(Supplier<? extends CompletionStage<V>> work) {
        try {
            return work.get();
        } catch (RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Adds a result, unless the key is known. */
    public void put(K key, V result) {
        var unused = get(key, () -> CompletableFuture.completedFuture(result));
    }

    public void forget(K key) {
        synchronized (results) {
            results.remove(key);
        }
    }

    void forgetIf(Predicate<K> unwanted) {
        synchronized (results) {
            results.keySet().removeIf(unwanted);
        }
    }

    private void makeRoom() {
        synchronized (results) {
            long kept = results.values().stream().mapToLong(this::size).sum();
            for (Iterator<CompletableFuture<V>> old = results.values().iterator(); kept > most && old.hasNext(); ) {
                long one = size(old.next());
                if (one > 0) {
                    old.remove();
                    kept -= one;
                }
            }
        }
    }

    /** Zero while it is under way. */
    private long size(CompletableFuture<V> result) {
        return result.isDone() && !result.isCompletedExceptionally() ? size.applyAsLong(result.join()) : 0;
    }
}
