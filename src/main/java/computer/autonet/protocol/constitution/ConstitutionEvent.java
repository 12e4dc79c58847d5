package computer.autonet.protocol.constitution;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.constitution.ConstitutionState.Opinion;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Event;
import java.util.Optional;
import java.util.SortedMap;

/** What has happened to the constitution. */
public sealed interface ConstitutionEvent extends Event {
    ConstitutionState evolve(ConstitutionState state);

    /**
     * @param changes of the law, by label
     * @param governor who may change the law once this is adopted; absent: nothing changes in that
     * @param court which judges texts once this is adopted; absent: nothing changes in that
     * @param untilMillis by when guardians decide about it
     * @param proposedMillis when people knew it first
     */
    record AmendmentProposed(
            long number,
            Identity author,
            String title,
            String text,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court,
            long untilMillis,
            long proposedMillis)
            implements ConstitutionEvent {
        public AmendmentProposed {
            changes = Tables.copyOf(changes);
        }

        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.with(
                    number,
                    new Amendment(
                            author,
                            title,
                            text,
                            Tables.empty(),
                            Verdict.OPEN,
                            changes,
                            governor,
                            court,
                            untilMillis,
                            proposedMillis));
        }
    }

    record OpinionGiven(long amendment, Identity guardian, boolean support, String reason)
            implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.with(
                    amendment, Tables.at(state.amendments(), amendment).with(guardian, new Opinion(support, reason)));
        }
    }

    record Judged(long amendment, Verdict verdict) implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.with(
                    amendment, Tables.at(state.amendments(), amendment).with(verdict));
        }
    }

    /** From a time on every process decides by this law (LAW-03). */
    record Enacted(long fromMillis, Law law) implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.enacting(fromMillis, law);
        }
    }

    /** From now on this organisation may change the law; or none may (CONST-07). */
    record Appointed(Optional<ProcessId> governor) implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.governedBy(governor, state.membersDecide() && governor.isPresent());
        }
    }

    /** From now on this court judges texts; or none does (CONST-10). */
    record CourtNamed(Optional<ProcessId> court, long atMillis) implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.judgedBy(court, atMillis);
        }
    }

    /**
     * The court judges a text; nothing changes here until it has.
     *
     * @param knownMillis whoever enlists later has perhaps come for its sake
     * @param amendments as in {@link Citation}
     */
    record Referred(long knownMillis, String amendments) implements ConstitutionEvent {

        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state;
        }
    }

    /** REPORT-06. */
    record Banned(ProcessId project) implements ConstitutionEvent {
        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            return state.banning(project);
        }
    }

    /** Members have decided, and do so from now on in the guardians' place (CONST-09). */
    record Ratified(
            long number,
            ProcessId by,
            String title,
            String text,
            SortedMap<String, Long> changes,
            Optional<ProcessId> governor,
            Optional<ProcessId> court,
            long proposedMillis)
            implements ConstitutionEvent {
        public Ratified {
            changes = Tables.copyOf(changes);
        }

        @Override
        public ConstitutionState evolve(ConstitutionState state) {
            var amendment = new Amendment(
                    new Identity(by.hash()),
                    title,
                    text,
                    Tables.empty(),
                    Verdict.ADOPTED,
                    changes,
                    governor,
                    court,
                    0,
                    proposedMillis);
            return state.with(number, amendment.isText() ? amendment.with(Verdict.WAITING) : amendment)
                    .governedBy(state.governor(), true);
        }
    }
}
