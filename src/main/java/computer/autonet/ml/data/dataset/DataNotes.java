package computer.autonet.ml.data.dataset;

import computer.autonet.support.Notice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Passes on progress lines, and keeps the notes and warnings among them. Data is read several times, so repeats are dropped. */
final class DataNotes implements Consumer<String> {
    private final Consumer<String> progress;
    private final Set<String> notes = new LinkedHashSet<>();

    DataNotes(Consumer<String> progress) {
        this.progress = progress;
    }

    @Override
    public void accept(String line) {

        if (Notice.in(line).isEmpty() || notes.add(line)) {
            progress.accept(line);
        }
    }

    List<String> all() {
        return List.copyOf(notes);
    }
}
