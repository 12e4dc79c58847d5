package computer.autonet.adapter.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import computer.autonet.base.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The behaviour of every journal, on the embedded one. */
class EmbeddedJournalTest extends JournalBehaviour {
    @TempDir
    Path directory;

    @Override
    Config settings() {
        return Systems.embedded(directory);
    }

    @Override
    void claim(ActorSystem<?> system, String networkId) throws IOException {
        EmbeddedJournal.claim(system, networkId);
    }

    @Override
    void loseHead(String id) throws Exception {
        get(EmbeddedJournal.open(system).keep(id, List.of(), null, false));
    }

    @Test
    void jrn23AGrownLogIsListedOnceAndARestingOneNever() throws Exception {
        get(note(open("a|resting", 0), Notebook.lines("old")));
        Bytes cursor = cursor();
        List<String> grown = IntStream.range(100, 400).mapToObj(i -> "b|" + i).toList();
        for (long number : List.of(1L, 2L)) {
            get(EmbeddedJournal.open(system)
                    .append(grown.stream()
                            .map(id -> new EventLog.Append(id, List.of(new EventLog.Event(number, new byte[1]))))
                            .toList()));
        }
        get(EmbeddedJournal.open(system).deleteTo("b|100", 1));
        restart();
        restart();
        assertThat(ids(index().grownSince(cursor))).isEqualTo(grown);
        assertThat(ids(index().named("b", ""))).isEqualTo(grown);
        assertThat(ids(index().grownSince(cursor()))).isEmpty();
    }
}
