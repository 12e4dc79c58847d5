package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.CassandraDerivedData;
import computer.autonet.adapter.journal.RestoreMark;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.process.access.LogAgreement;
import computer.autonet.process.access.RestoredLogs;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletionException;

/**
 * Makes a network continue from a journal that its operator has put back by other means, such as a Cassandra snapshot or a copy of
 * a data folder (JRN-29). It changes no log.
 */
public final class InPlaceRestore {
    static final String UNFINISHED = Restore.UNFINISHED + "in place";

    private InPlaceRestore() {}

    /** @param epoch above which the network goes on */
    public record Result(int processes, long entries, long epoch) {}

    /** @throws UserError if the journal is in use or empty, or its logs contradict each other */
    public static Result run(Config config, Hash network) {
        JournalSettings settings = JournalSettings.of(config, network);
        return StoppedJournal.with(
                config,
                network,
                () -> {
                    throw empty(settings);
                },
                InPlaceRestore::accept);
    }

    private static Result accept(StoppedJournal journal) throws IOException {
        JournalSettings settings = journal.settings;
        RestoreMark mark = journal.mark();
        Restore.refuseUnfinished(StoppedJournal.ask(mark.read()).filter(note -> !note.equals(UNFINISHED)));
        var logs = new RestoredLogs(journal.system);
        Optional<CassandraDerivedData> derived =
                settings.shared() ? Optional.of(new CassandraDerivedData(journal.classic())) : Optional.empty();
        LogAgreement agreement =
                compare(settings, logs, derived.map(CassandraDerivedData::logs).orElseGet(logs::persistenceIds));
        OptionalInt shards =
                StoppedJournal.ask(settings.heartbeats(journal.system).header()).shards();
        // Without a number of shards, no member has used it.
        if (agreement.entries() == 0 && shards.isEmpty()) {
            throw empty(settings);
        }
        // An embedded journal keeps its lists of remembered processes, which are by shard.
        if (derived.isEmpty() && shards.orElse(settings.shards()) != settings.shards()) {
            throw new JournalErrors(settings).shards(shards.getAsInt());
        }
        StoppedJournal.ask(mark.write(UNFINISHED));
        long epoch = journal.raiseEpoch(0);
        derived.ifPresent(CassandraDerivedData::rebuild);
        if (!journal.isAlone()) {
            throw new UserError(
                    "JOURNAL_IN_USE",
                    "another program may have used the database during the restore",
                    "stop all nodes, and run this command again");
        }
        journal.relabel();
        StoppedJournal.ask(mark.write(Restore.WRITTEN + "in place"));
        return new Result(agreement.processes(), agreement.entries(), epoch);
    }

    /** An embedded journal has one write-ahead log, so any copy that opens is of one moment. */
    private static LogAgreement compare(JournalSettings settings, RestoredLogs logs, Collection<String> ids) {
        LogAgreement agreement;
        try {
            agreement = logs.compare(ids);
        } catch (CompletionException e) {
            // Pekko reports a gap in a log in this way.
            if (Causes.of(e) instanceof IllegalStateException gap) {
                throw inconsistent(settings, String.valueOf(gap.getMessage()));
            }
            throw e;
        }
        agreement.contradiction().filter(any -> settings.shared()).ifPresent(found -> {
            throw inconsistent(settings, found);
        });
        return agreement;
    }

    private static UserError inconsistent(JournalSettings settings, String found) {
        return new UserError(
                "JOURNAL_INCONSISTENT",
                "the logs in " + settings.name() + " are not of one moment: " + found,
                "load the snapshot again now that no node runs; if that does not help, restore a backup into a new keyspace");
    }

    private static UserError empty(JournalSettings settings) {
        return new UserError(
                "JOURNAL_EMPTY",
                settings.name() + " has no entries",
                "load the snapshot first, or correct autonet.journal and autonet.cassandra");
    }
}
