package computer.autonet.adapter.journal;

import com.typesafe.config.Config;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.persistence.cassandra.query.javadsl.CassandraReadJournal;
import org.apache.pekko.persistence.query.ReadJournalProvider;

/** Creates the read journal for Pekko, for its Java and its Scala interface. */
public final class CassandraLogReaderProvider implements ReadJournalProvider {
    private final CassandraLogReader reader;
    private final CassandraRevisions queries;

    /** Pekko creates it with the plugin's own settings. */
    public CassandraLogReaderProvider(ExtendedActorSystem system, Config plugin, String path) {
        reader = new CassandraLogReader(system, plugin, path);
        queries = new CassandraRevisions(
                system, reader, plugin, system.settings().config().getConfig(path.replaceFirst("query$", "journal")));
    }

    @Override
    public CassandraLogReader scaladslReadJournal() {
        return reader;
    }

    @Override
    public CassandraReadJournal javadslReadJournal() {
        return queries;
    }
}
