package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.CassandraHeartbeats;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.JournalHeartbeats;
import computer.autonet.adapter.journal.SectorFile;
import computer.autonet.base.Hash;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The journal that a node's settings name.
 *
 * @param network the short form of its id
 * @param name for messages, such as {@code keyspace autonet}
 * @param address a hash of its keyspace and contact points
 * @param shared whether other nodes can use it
 */
record JournalSettings(Path data, String network, String name, String address, int shards, boolean shared) {
    private static final int HASH_DIGITS = 16;

    static JournalSettings of(Config config, Hash network) {
        boolean shared = config.getString("autonet.journal").equals("cassandra");
        String name = shared
                ? "keyspace " + config.getString("autonet.cassandra.keyspace").toLowerCase(Locale.ROOT)
                : "the embedded journal";
        List<String> points = shared ? config.getStringList("autonet.cassandra.contact-points") : List.of();
        return new JournalSettings(
                Path.of(config.getString("autonet.data-dir")).toAbsolutePath(),
                network.toHex().substring(0, HASH_DIGITS),
                name,
                Hash.digest(name + new TreeSet<>(points)).toHex().substring(0, HASH_DIGITS),
                config.getInt("autonet.process.shards"),
                shared);
    }

    JournalHeartbeats heartbeats(ActorSystem<?> system) throws IOException {
        return shared
                ? new CassandraHeartbeats((ExtendedActorSystem) Adapter.toClassic(system))
                : EmbeddedJournal.heartbeats(system);
    }

    SectorFile noteFile() {
        return new SectorFile(data.resolve("journal.note"));
    }
}
