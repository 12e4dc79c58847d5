package computer.autonet.protocol.committee;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.TimeMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The network's certificates: the last one, and the next one while it is made.
 *
 * @param dropped whose proposals for the next certificate were not agreed to; they wait until others have tried
 * @param droppedMillis until when the last of these proposals had time; 0: there is none
 * @param markedMillis when somebody last had the time marked since the last certificate; 0: nobody has
 */
public record Certification(
        Optional<SignedCertificate> last,
        Optional<Candidate> open,
        List<Identity> dropped,
        long droppedMillis,
        long markedMillis) {
    static final Certification NONE = new Certification(Optional.empty(), Optional.empty(), List.of(), 0, 0);

    public Certification {
        dropped = List.copyOf(dropped);
    }

    /** That of the next certificate. */
    public long number() {
        return last.map(signed -> signed.certificate().number() + 1).orElse(1L);
    }

    /** That of the next certificate. */
    public Hash parent() {
        return last.map(signed -> signed.certificate().id()).orElse(Certificate.NO_PARENT);
    }

    /**
     * CERT-04: whose last proposal was dropped lets others try first, and those have some time in which nobody is in their way. Not for
     * ever: else a third of the stake that never proposes could end all certificates.
     *
     * @param electorate all who count now
     */
    public boolean mayPropose(Identity member, List<Identity> electorate, long nowMillis, Law law) {
        return !dropped.contains(member)
                || dropped.containsAll(electorate)
                || nowMillis >= droppedMillis + law.get(Parameter.HEARTBEAT);
    }

    /**
     * CERT-14: the newest mark after an entry of the committee's log. That is the last certificate, unless it is too old.
     *
     * @param law by which that entry was decided
     */
    public TimeMark markAfter(Hash entry, long timestampMillis, Law law) {
        return last.filter(signed -> timestampMillis < TimeMark.nextDueMillis(signed.atMillis(), law))
                .map(signed -> new TimeMark(signed.certificate().id(), signed.atMillis()))
                .orElseGet(() -> new TimeMark(entry, timestampMillis));
    }

    /** CERT-14: from when on anybody may have an entry written that is a mark. */
    long markDueMillis(Law law) {
        long certified = last.map(SignedCertificate::atMillis).orElse(0L);
        return TimeMark.nextDueMillis(Math.max(certified, markedMillis), law);
    }

    Certification marked(long atMillis) {
        return new Certification(last, open, dropped, droppedMillis, atMillis);
    }

    Certification with(Candidate proposal) {
        return new Certification(last, Optional.of(proposal), dropped, droppedMillis, markedMillis);
    }

    Certification drop() {
        Candidate failed = open.orElseThrow();
        List<Identity> all = new ArrayList<>(dropped);
        all.remove(failed.proposer());
        all.add(failed.proposer());
        return new Certification(last, Optional.empty(), all, failed.deadlineMillis(), markedMillis);
    }

    Certification complete() {
        Candidate made = open.orElseThrow();
        return new Certification(
                Optional.of(new SignedCertificate(made.certificate(), made.atMillis(), made.signatures())),
                Optional.empty(),
                List.of(),
                0,
                0);
    }
}
