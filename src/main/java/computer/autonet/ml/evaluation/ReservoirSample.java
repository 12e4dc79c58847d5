package computer.autonet.ml.evaluation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** A uniform sample of bounded size from a stream, in random order. Equal streams give equal samples. */
final class ReservoirSample<T> {
    private final int capacity;
    private final List<T> items = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private long seen;

    ReservoirSample(int capacity) {
        this.capacity = capacity;
    }

    void add(T item) {
        long place = random.nextLong(++seen);
        if (items.size() < capacity) {
            items.add(item);
            Collections.swap(items, (int) place, items.size() - 1);
        } else if (place < capacity) {
            items.set((int) place, item);
        }
    }

    List<T> items() {
        return Collections.unmodifiableList(items);
    }
}
