package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.List;
import java.util.SortedMap;

/** The state of a court. */
public sealed interface CourtState {
    /** Founded by nobody yet. */
    record Unfounded() implements CourtState {}

    /**
     * One that exists.
     *
     * @param trials by number, from 1; without the archived ones (COURT-10)
     * @param convened trials for which jurors are being drawn, and since when
     * @param resigned jurors who want to leave, and since when
     */
    record Founded(
            Identity founder,
            String name,
            CourtTerms terms,
            SortedMap<Identity, Juror> jurors,
            SortedMap<Long, Docket> trials,
            SortedMap<Long, Long> convened,
            SortedMap<Identity, Long> resigned)
            implements CourtState {
        public Founded {
            jurors = Tables.copyOf(jurors);
            trials = Tables.copyOf(trials);
            convened = Tables.copyOf(convened);
            resigned = Tables.copyOf(resigned);
        }

        /** The number of the next one. */
        long nextTrial() {
            return trialCount() + 1;
        }

        /** How many trials were opened. The newest one is never archived. */
        public long trialCount() {
            return trials.isEmpty() ? 0 : trials.lastKey();
        }

        Founded withoutTrials(List<Long> numbers) {
            var kept = trials;
            for (long number : numbers) {
                kept = Tables.without(kept, number);
            }
            return new Founded(founder, name, terms, jurors, kept, convened, resigned);
        }

        Founded with(Identity who, Juror juror) {
            return new Founded(founder, name, terms, Tables.with(jurors, who, juror), trials, convened, resigned);
        }

        Founded without(Identity who) {
            return new Founded(
                    founder, name, terms, Tables.without(jurors, who), trials, convened, Tables.without(resigned, who));
        }

        Founded resigning(Identity who, long atMillis) {
            return new Founded(founder, name, terms, jurors, trials, convened, Tables.with(resigned, who, atMillis));
        }

        Founded with(long number, Docket docket) {
            return new Founded(founder, name, terms, jurors, Tables.with(trials, number, docket), convened, resigned);
        }

        Founded convening(long number, long atMillis) {
            return new Founded(
                    founder,
                    name,
                    terms,
                    jurors,
                    Tables.with(trials, number, Tables.at(trials, number).asked(atMillis)),
                    Tables.with(convened, number, atMillis),
                    resigned);
        }

        /** These are seated, and each risks a bond. */
        Founded seating(long number, Iterable<Identity> drawn) {
            var risking = jurors;
            var seated = new java.util.ArrayList<Identity>();
            for (Identity juror : drawn) {
                risking = Tables.with(risking, juror, Tables.at(risking, juror).risking(terms.bond()));
                seated.add(juror);
            }
            return new Founded(
                    founder,
                    name,
                    terms,
                    risking,
                    Tables.with(trials, number, Tables.at(trials, number).with(seated)),
                    Tables.without(convened, number),
                    resigned);
        }

        /** The seats of a trial are free again; who lost its bond has so much less. */
        Founded freed(Iterable<Identity> seats, Amount lost) {
            var free = jurors;
            for (Identity juror : seats) {
                free = Tables.with(free, juror, Tables.at(free, juror).freed(terms.bond(), lost));
            }
            return new Founded(founder, name, terms, free, trials, convened, resigned);
        }
    }
}
