package computer.autonet.protocol.constitution;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The constitution of a network.
 *
 * @param principles as genesis gave them; no amendment changes them
 * @param amendments by number, from 1
 * @param first the law of genesis
 * @param enacted each later law by the time from which it is in force
 * @param governor the organisation that may change the law as well as the guardians (CONST-07)
 * @param membersDecide whether its members have taken the guardians' place (CONST-09)
 * @param court whose verdict a text needs (CONST-10)
 * @param courtMillis since when
 * @param banned the projects that a final ruling has closed, oldest first (REPORT-06)
 */
public record ConstitutionState(
        List<String> principles,
        SortedMap<Long, Amendment> amendments,
        Law first,
        SortedMap<Long, Law> enacted,
        Optional<ProcessId> governor,
        boolean membersDecide,
        Optional<ProcessId> court,
        long courtMillis,
        List<ProcessId> banned) {
    public ConstitutionState {
        principles = List.copyOf(principles);
        amendments = Tables.copyOf(amendments);
        enacted = Tables.copyOf(enacted);
        banned = List.copyOf(banned);
    }

    /** REPORT-01: the appointed court, or else the network's own (COURT-11). */
    Optional<ProcessId> reportCourt(Genesis genesis) {
        return court.isEmpty() && RulesFeature.NETWORK_COURT.isEnacted(genesis.law())
                ? Optional.of(ProcessId.owned(Kind.COURT, genesis.networkId(), genesis.networkId()))
                : court;
    }

    ConstitutionState banning(ProcessId project) {
        List<ProcessId> all = Stream.concat(banned.stream(), Stream.of(project)).toList();
        return new ConstitutionState(
                principles, amendments, first, enacted, governor, membersDecide, court, courtMillis, all);
    }

    /** Which law decides when, as far as it is enacted. */
    public LawSchedule laws() {
        return LawSchedule.complete(first, enacted);
    }

    ConstitutionState with(long number, Amendment amendment) {
        return new ConstitutionState(
                principles,
                Tables.with(amendments, number, amendment),
                first,
                enacted,
                governor,
                membersDecide,
                court,
                courtMillis,
                banned);
    }

    ConstitutionState enacting(long fromMillis, Law law) {
        return new ConstitutionState(
                principles,
                amendments,
                first,
                Tables.with(enacted, fromMillis, law),
                governor,
                membersDecide,
                court,
                courtMillis,
                banned);
    }

    ConstitutionState governedBy(Optional<ProcessId> organisation, boolean byMembers) {
        return new ConstitutionState(
                principles, amendments, first, enacted, organisation, byMembers, court, courtMillis, banned);
    }

    ConstitutionState judgedBy(Optional<ProcessId> named, long atMillis) {
        return new ConstitutionState(
                principles, amendments, first, enacted, governor, membersDecide, named, atMillis, banned);
    }

    /**
     * A text to stand beside the principles, or a change with its reason.
     *
     * @param opinions of guardians
     * @param changes what its adoption changes in the law, by label
     * @param governor whom its adoption lets change the law; the constitution itself: nobody
     * @param court which judges texts once it is adopted; the constitution itself: none
     * @param untilMillis by when guardians decide about it; 0 if members have decided
     * @param proposedMillis when people knew it first
     */
    public record Amendment(
            Identity author,
            String title,
            String text,
            SortedMap<Identity, Opinion> opinions,
            Verdict verdict,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court,
            long untilMillis,
            long proposedMillis) {
        public Amendment {
            changes = Tables.copyOf(changes);
            opinions = Tables.copyOf(opinions);
        }

        /** CONST-10: what comes with a change is a reason for it, and no text of the constitution. */
        public boolean isText() {
            return changes.isEmpty() && governor.isEmpty() && court.isEmpty();
        }

        Amendment with(Identity guardian, Opinion opinion) {
            return new Amendment(
                    author,
                    title,
                    text,
                    Tables.with(opinions, guardian, opinion),
                    verdict,
                    changes,
                    governor,
                    court,
                    untilMillis,
                    proposedMillis);
        }

        Amendment with(Verdict fallen) {
            return new Amendment(
                    author, title, text, opinions, fallen, changes, governor, court, untilMillis, proposedMillis);
        }
    }

    /** A guardian's view. */
    public record Opinion(boolean support, String reason) {}

    /** What became of an amendment. */
    public enum Verdict {
        OPEN,
        ADOPTED,
        REJECTED,
        /** Adopted, but its changes no longer went together with what others had enacted meanwhile: nothing is enacted. */
        OUTDATED,
        /** Enough people support this text; it stands beside the principles when judges have found that it fits them. */
        WAITING
    }
}
