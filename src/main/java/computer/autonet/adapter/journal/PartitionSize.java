package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** The number of events in a partition of Pekko's journal. It must never change, so the keyspace records it (JRN-25). */
public final class PartitionSize {
    static final String SETTING = "pekko.persistence.cassandra.journal.target-partition-size";

    /** Its row in the table {@code network}. */
    static final String KEY = "partition-size";

    /** Pekko's default, which earlier releases use. */
    static final long LEGACY = 500_000;

    /** Keeps a partition under 100 MB with entries of up to 2 kB. */
    private static final long DEFAULT = 50_000;

    private PartitionSize() {}

    /** The settings with their keyspace's size. Blocks, and changes nothing in the database. */
    public static Config resolve(CqlSession cql, Config config) {
        String keyspace = config.getString("autonet.cassandra.keyspace").toLowerCase(Locale.ROOT);
        // The size is recorded before Pekko's tables are created, so these are read first.
        Set<String> tables = new HashSet<>();
        cql.execute("SELECT table_name FROM system_schema.tables WHERE keyspace_name = ?", keyspace)
                .forEach(row -> tables.add(String.valueOf(row.getString(0))));
        Optional<String> recorded = tables.contains("network")
                ? Optional.ofNullable(cql.execute(SimpleStatement.newInstance(
                                                "SELECT id FROM " + keyspace + ".network WHERE key = ?", KEY)
                                        .setConsistencyLevel(DefaultConsistencyLevel.QUORUM))
                                .one())
                        .map(row -> row.getString(0))
                : Optional.empty();
        long configured = config.getLong(SETTING);
        boolean used = tables.contains(config.getString("pekko.persistence.cassandra.journal.table"));
        long size = recorded.map(Long::parseLong).orElse(used || configured != LEGACY ? configured : DEFAULT);
        return config.withValue(SETTING, ConfigValueFactory.fromAnyRef(size));
    }
}
