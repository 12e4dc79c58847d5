package computer.autonet.protocol.trial;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The state of a trial. */
public sealed interface TrialState {
    /** Opened by nobody yet. */
    record Unopened() implements TrialState {}

    /** Where it stands. */
    enum Stage {
        /** Parties bring evidence. */
        HEARING,
        /** The court is told that jurors are to be drawn. */
        CONVENING,
        /** A beacon is awaited, by which they are. */
        DRAWING,
        SEALING,
        OPENING,
        /** There is a ruling, which can be appealed. */
        RULED,
        OVER
    }

    /**
     * One that was opened.
     *
     * @param panels those of the rounds so far, the last one the present
     * @param ruling of the last panel that voted; 0: none
     * @param dueMillis when the stage ends at the latest
     * @param disclosures to the present jurors, one of each party at most
     */
    record Opened(
            Matter matter,
            List<Exhibit> evidence,
            List<Panel> panels,
            int ruling,
            Stage stage,
            long dueMillis,
            List<Disclosure> disclosures)
            implements TrialState {
        public Opened {
            evidence = List.copyOf(evidence);
            panels = List.copyOf(panels);
            disclosures = List.copyOf(disclosures);
        }

        /** The present round, or the next one while jurors are drawn for it; the first is 0. */
        public int round() {
            return stage == Stage.HEARING || stage == Stage.CONVENING || stage == Stage.DRAWING
                    ? panels.size()
                    : panels.size() - 1;
        }

        /** Of the present round. */
        public Panel panel() {
            return panels.get(panels.size() - 1);
        }

        /** TRIAL-07: when jurors who seal their votes judge without what no party has shown them. */
        public long disclosedMillis() {
            return dueMillis - matter.terms().sealMillis() / 2;
        }

        /** TRIAL-12: refuses a further image of a party that has used up its share. */
        public Optional<Refusal> unlessRoomForImage(Hash party) {
            long own = evidence.stream()
                    .filter(exhibit -> exhibit.image() && exhibit.party().equals(party))
                    .count();
            return matter.unlessAdmitted(own + 1);
        }

        /**
         * TRIAL-13: the judges who neither earn nor lose, because an honest one may be unable to see or to recompute.
         *
         * @param atNetworkCourt COURT-11: its jurors enlist automatically, so anyone could bring them a matter that they cannot compute
         */
        List<Identity> abstainers(boolean atNetworkCourt) {
            if (matter.terms().hasSingleModel()) {
                return panels.stream()
                        .filter(panel -> !matter.isNamedPanel(panel))
                        .flatMap(panel -> panel.seats().stream().filter(seat -> isExcused(seat, panel)))
                        .map(JurySeat::juror)
                        .toList();
            }
            boolean lenient = matter.admitsImages() || matter.recomputed();
            return panels.stream()
                    .flatMap(panel -> panel.seats().stream())
                    .filter(seat -> lenient
                            ? seat.seal().isEmpty() || seat.choice() == 0 || differsOnRefusal(seat)
                            : atNetworkCourt && seat.choice() == 0)
                    .map(JurySeat::juror)
                    .toList();
        }

        /** COURT-15: an honest judge must vote as the model does, so it loses nothing when people overrule the model. */
        private boolean isExcused(JurySeat seat, Panel panel) {
            if (seat.seal().isEmpty() || seat.choice() == 0) {
                return true;
            }
            int rulings = matter.rulings().size();
            // Without a ruling every revealed vote would earn the fee, also a lone guess.
            return ruling == 0
                    ? seat.choice() != JurySeat.SILENT && seat.choice() != panel.ruling(rulings, 0)
                    : panel.isOverruled(seat, ruling, rulings);
        }

        private boolean differsOnRefusal(JurySeat seat) {
            int refusal = matter.rulings().size();
            return matter.recomputed() && seat.choice() > 0 && (seat.choice() == refusal) != (ruling == refusal);
        }

        OptionalLong deadline() {
            return stage == Stage.OVER || stage == Stage.CONVENING ? OptionalLong.empty() : OptionalLong.of(dueMillis);
        }

        Opened until(long millis) {
            return new Opened(matter, evidence, panels, ruling, stage, millis, disclosures);
        }

        Opened at(Stage next, long untilMillis) {
            return new Opened(matter, evidence, panels, ruling, next, untilMillis, disclosures);
        }

        Opened with(Exhibit exhibit) {
            List<Exhibit> all = new ArrayList<>(evidence);
            all.add(exhibit);
            return new Opened(matter, all, panels, ruling, stage, dueMillis, disclosures);
        }

        Opened with(JurySeat seat) {
            List<Panel> all = new ArrayList<>(panels);
            all.set(all.size() - 1, panel().with(seat));
            return new Opened(matter, evidence, all, ruling, stage, dueMillis, disclosures);
        }

        /** It takes the place of the party's last one. */
        Opened with(Disclosure disclosure) {
            List<Disclosure> all = new ArrayList<>(disclosures);
            all.removeIf(before -> before.party().equals(disclosure.party()));
            all.add(disclosure);
            return new Opened(matter, evidence, panels, ruling, stage, dueMillis, all);
        }

        /** What others were given says nothing to these. */
        Opened seated(Panel panel, long untilMillis) {
            List<Panel> all = new ArrayList<>(panels);
            all.add(panel);
            return new Opened(matter, evidence, all, ruling, Stage.SEALING, untilMillis, List.of());
        }

        Opened ruled(int last, Stage next, long untilMillis) {
            return new Opened(matter, evidence, panels, last, next, untilMillis, disclosures);
        }
    }
}
