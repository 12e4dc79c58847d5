package computer.autonet.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.journal.EmbeddedReadJournal;
import computer.autonet.adapter.journal.EmbeddedReadJournalProvider;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.query.EventEnvelope;
import org.apache.pekko.persistence.query.ReadJournalProvider;
import org.apache.pekko.persistence.query.javadsl.ReadJournal;
import org.apache.pekko.stream.javadsl.Source;

/** The embedded read journal, counting the records that it returns by kind of process. The counts are those of the whole JVM. */
public final class CountingReadJournal implements ReadJournalProvider {
    public static final Config SETTINGS =
            ConfigFactory.parseMap(Map.of("autonet.embedded-journal.query.class", CountingReadJournal.class.getName()));

    private static final Map<String, Long> RECORDS = new ConcurrentHashMap<>();

    private final EmbeddedReadJournalProvider real;

    /** Pekko creates it with the plugin's own settings. */
    public CountingReadJournal(ExtendedActorSystem system, Config plugin) throws IOException {
        real = new EmbeddedReadJournalProvider(system, plugin);
    }

    public static void reset() {
        RECORDS.clear();
    }

    public static long records(String... kinds) {
        return Stream.of(kinds)
                .mapToLong(kind -> RECORDS.getOrDefault(kind, 0L))
                .sum();
    }

    private static Object counted(Object item) {
        if (item instanceof EventEnvelope record) {
            RECORDS.merge(record.persistenceId().split("\\|", -1)[0], 1L, Long::sum);
        }
        return item;
    }

    @Override
    public org.apache.pekko.persistence.query.scaladsl.ReadJournal scaladslReadJournal() {
        return real.scaladslReadJournal();
    }

    @Override
    public ReadJournal javadslReadJournal() {
        return (ReadJournal) Proxy.newProxyInstance(
                getClass().getClassLoader(), EmbeddedReadJournal.class.getInterfaces(), (proxy, method, arguments) -> {
                    Object answer = method.invoke(real.javadslReadJournal(), arguments);
                    return answer instanceof Source<?, ?> items ? items.map(CountingReadJournal::counted) : answer;
                });
    }
}
