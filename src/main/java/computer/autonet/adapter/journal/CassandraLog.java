package computer.autonet.adapter.journal;

import com.typesafe.config.Config;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.cassandra.journal.CassandraJournal;
import scala.Function1;
import scala.collection.immutable.Seq;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;
import scala.util.Try;

/** Pekko's journal on Cassandra, which replays nothing that came late (JRN-19) and indexes what it writes (JRN-24). */
public final class CassandraLog extends CassandraJournal {
    private final CassandraLogIndex index = CassandraLogIndex.of(context().system());

    /** Pekko creates it with the plugin's own settings. */
    public CassandraLog(Config plugin, String path) {
        super(plugin, path);
    }

    @Override
    public Future<BoxedUnit> asyncReplayMessages(
            String id, long from, long to, long max, Function1<PersistentRepr, BoxedUnit> replay) {
        var records = new LateRecords<PersistentRepr>(from, to);
        Function1<PersistentRepr, BoxedUnit> found = record -> {
            records.next(record.sequenceNr(), record.writerUuid(), record).forEach(replay::apply);
            return BoxedUnit.UNIT;
        };
        return FutureConverters.asScala(
                FutureConverters.asJava(super.asyncReplayMessages(id, records.readFrom(), records.readTo(), max, found))
                        .thenApply(done -> {
                            records.end().forEach(replay::apply);
                            return done;
                        }));
    }

    /** All writes of one call belong to one log. */
    @Override
    public Future<Seq<Try<BoxedUnit>>> asyncWriteMessages(Seq<AtomicWrite> writes) {
        AtomicWrite first = writes.head();
        AtomicWrite last = writes.last();
        CompletionStage<Seq<Try<BoxedUnit>>> written = FutureConverters.asJava(super.asyncWriteMessages(writes))
                .thenApply(results -> {
                    if (results.forall(Try::isSuccess)) {
                        index.confirmed(new JournalPosition.LastWrite(
                                last.persistenceId(),
                                last.highestSequenceNr(),
                                last.payload().last().writerUuid()));
                    }
                    return results;
                });
        return FutureConverters.asScala(index.indexed(first.persistenceId(), first.lowestSequenceNr() == 1, written));
    }

    /** A recovery indexes its log, because the previous writer may have died between an event and its index rows. */
    @Override
    public Future<Object> asyncReadHighestSequenceNr(String id, long from) {
        CompletionStage<Object> read = FutureConverters.asJava(super.asyncReadHighestSequenceNr(id, from));
        return FutureConverters.asScala(
                read.thenCompose(highest -> (Long) highest > from ? index.indexed(id, from == 0, read) : read));
    }
}
