package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.court.CourtState.Founded;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.trial.CourtTerms;
import java.util.List;

/** What has happened at a court. */
public sealed interface CourtEvent extends Event {
    Founded evolve(Founded state);

    /** The first of all. */
    record Begun(Identity founder, String name, CourtTerms terms) implements CourtEvent {
        Founded begun() {
            return new Founded(founder, name, terms, Tables.empty(), Tables.empty(), Tables.empty(), Tables.empty());
        }

        @Override
        public Founded evolve(Founded state) {
            throw new IllegalStateException("founded twice: " + state);
        }
    }

    record Enlisted(Identity who, Juror juror) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(who, juror);
        }
    }

    /** It is drawn for no panel that is convened from now on. */
    record Resigned(Identity who, long atMillis) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.resigning(who, atMillis);
        }
    }

    /** It has no seat and no part in a draw any more. */
    record Dismissed(Identity who) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.without(who);
        }
    }

    record Claimed(long number, Docket docket) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(number, docket);
        }
    }

    /** Somebody pays for another panel. */
    record Contested(long number, Fund fund) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(number, Tables.at(state.trials(), number).with(fund));
        }
    }

    /** The trial did not take the appeal. */
    record Declined(long number) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.with(number, Tables.at(state.trials(), number).withoutLastFund());
        }
    }

    record Convened(long number, long atMillis) implements CourtEvent {
        @Override
        public Founded evolve(Founded state) {
            return state.convening(number, atMillis);
        }
    }

    record Seated(long number, List<Identity> jurors) implements CourtEvent {
        public Seated {
            jurors = List.copyOf(jurors);
        }

        @Override
        public Founded evolve(Founded state) {
            return state.seating(number, jurors);
        }
    }

    /**
     * A trial is over.
     *
     * @param losers once for each seat, as {@code winners}
     * @param lost what each loser paid
     */
    record Settled(long number, List<Identity> losers, List<Identity> winners, Amount lost, List<Identity> abstainers)
            implements CourtEvent {
        public Settled {
            losers = List.copyOf(losers);
            winners = List.copyOf(winners);
            abstainers = List.copyOf(abstainers);
        }

        @Override
        public Founded evolve(Founded state) {
            return state.freed(losers, lost)
                    .freed(winners, Amount.ZERO)
                    .freed(abstainers, Amount.ZERO)
                    .with(number, Tables.at(state.trials(), number).ended());
        }
    }

    /**
     * The trial of a report is over (REPORT-05).
     *
     * @param paid the named jurors that earned a fee
     * @param dismissed whether the reporter lost the bond, which is the entry's first payment
     */
    record ReportEnded(List<Identity> paid, boolean dismissed) implements CourtEvent {
        public ReportEnded {
            paid = List.copyOf(paid);
        }

        @Override
        public Founded evolve(Founded state) {
            return state;
        }
    }

    /** These finished trials were removed from the state (COURT-10). */
    record Archived(List<Long> numbers) implements CourtEvent {
        public Archived {
            numbers = List.copyOf(numbers);
        }

        @Override
        public Founded evolve(Founded state) {
            return state.withoutTrials(numbers);
        }
    }
}
