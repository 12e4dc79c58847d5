package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Tables;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.TimeMark;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The time marks before a snapshot, read back only as far as new entries name them (SYNC-04). An entry's mark depends on the last
 * checkpoint before it, so entries wait until the reading reaches that checkpoint's proposal. Not thread-safe.
 */
final class EarlierMarks implements Predicate<TimeMark> {
    private final BackwardLog log;
    private final LawSchedule laws;
    private final Set<TimeMark> marks = new HashSet<>();

    /** Hashes and timestamps of the waiting entries, newest first. */
    private final List<TimeMark> waiting = new ArrayList<>();

    /** How many of them are at or after the completion of the next proposal to be read. */
    private int afterCheckpoint;

    /** All later marks are known. */
    private long knownAfterMillis = Long.MAX_VALUE;

    EarlierMarks(BackwardLog log, LawSchedule laws) {
        this.log = log;
        this.laws = laws;
    }

    @Override
    public boolean test(TimeMark mark) {
        while (!marks.contains(mark) && mark.atMillis() <= knownAfterMillis && log.hasPrevious()) {
            take(log.previous());
        }
        return marks.contains(mark);
    }

    private void take(SealedEntry entry) {
        waiting.add(new TimeMark(entry.hash(), entry.draft().timestampMillis()));
        for (Event event : entry.draft().events()) {
            if (event instanceof CommitteeEvent.Certified) {
                afterCheckpoint = waiting.size();
            } else if (event instanceof CommitteeEvent.Proposed proposal && afterCheckpoint > 0) {
                knownAfterMillis = Math.max(
                        proposal.atMillis(), waiting.get(afterCheckpoint - 1).atMillis());
                resolve(
                        waiting.subList(0, afterCheckpoint),
                        Optional.of(
                                new SignedCertificate(proposal.certificate(), proposal.atMillis(), Tables.empty())));
                afterCheckpoint = 0;
            }
        }
        if (!log.hasPrevious()) {
            resolve(waiting, Optional.empty());
        }
    }

    private void resolve(List<TimeMark> entries, Optional<SignedCertificate> last) {
        var then = new Certification(last, Optional.empty(), List.of(), 0, 0);
        entries.forEach(entry -> marks.add(then.markAfter(entry.id(), entry.atMillis(), laws.at(entry.atMillis()))));
        entries.clear();
    }
}
