package computer.autonet.protocol.trial;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import computer.autonet.protocol.trial.TrialState.Opened;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Decides for trials: parties bring evidence, jurors seal and open their votes, and whoever pays for it has more jurors look. */
public final class TrialRules implements Rules<TrialState, TrialCommand, TrialEvent> {
    public static final Kind KIND = Kind.of(14, "trial");

    /** TRIAL-02. */
    static final int MAX_EXHIBITS = 50;

    static final int MAX_TEXT = 10_000;

    /** How long a trial waits before it asks again for a beacon. */
    private static final long AGAIN_MILLIS = 60_000;

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public TrialState initial(ProcessId id, Genesis genesis) {
        return new TrialState.Unopened();
    }

    @Override
    public boolean exists(TrialState state) {
        return state instanceof Opened;
    }

    @Override
    public Decision<TrialEvent> decide(TrialState state, TrialCommand command, Context context) {
        if (state instanceof Opened opened) {
            return command.accept(new Answer(opened, context));
        }
        if (!(command instanceof TrialCommand.Open open)
                || !context.sentBy(open.matter().court())) {
            return Decision.refuse(Code.WRONG_PHASE, "nobody has opened this trial", "claim something at a court");
        }
        Matter matter = open.matter();
        Acts<TrialEvent> acts = Acts.in(context);
        acts.event(new TrialEvent.Heard(
                matter, context.timestampMillis() + matter.terms().evidenceMillis()));
        if (!open.statement().isEmpty()) {
            acts.event(new TrialEvent.Submitted(
                    new Exhibit(matter.parties().get(0), open.statement(), Optional.empty(), false)));
        }
        for (BlobId image : open.images()) {
            acts.event(new TrialEvent.Submitted(
                    new Exhibit(matter.parties().get(0), "Attached to the claim.", Optional.of(image), true)));
        }
        return acts.accept();
    }

    @Override
    public TrialState evolve(TrialState state, TrialEvent event) {
        return event instanceof TrialEvent.Heard heard ? heard.begun() : event.evolve((Opened) state);
    }

    @Override
    public OptionalLong deadlineMillis(TrialState state) {
        return state instanceof Opened opened ? opened.deadline() : OptionalLong.empty();
    }

    @Override
    public TrialState extended(TrialState state, long byMillis) {
        return state instanceof Opened opened && opened.deadline().isPresent()
                ? opened.until(opened.dueMillis() + byMillis)
                : state;
    }

    @Override
    public Decision.Accepted<TrialEvent> onDeadline(TrialState state, Context context) {
        var hearing = new Hearing((Opened) state, context);
        switch (hearing.state.stage()) {
            case HEARING -> hearing.convene();
            case DRAWING -> hearing.askBeacon();
            case SEALING -> hearing.open();
            case OPENING -> hearing.rule();
            case RULED -> hearing.end();
            case CONVENING, OVER -> throw new IllegalStateException("nothing is due in " + hearing.state.stage());
        }
        return hearing.accepted();
    }

    /** TRIAL-03: the court knows who can be drawn from now on, and the beacon is not known yet. */
    @Override
    public Decision.Accepted<TrialEvent> onDone(TrialState state, Command ours, List<Event> events, Context context) {
        var hearing = new Hearing((Opened) state, context);
        if (ours instanceof CourtCommand.Convene && hearing.state.stage() == Stage.CONVENING) {
            hearing.askBeacon();
        }
        return hearing.accepted();
    }

    /** What follows in one entry: each step sees the state after those before it. */
    private static final class Hearing {
        private final Context context;
        private final Acts<TrialEvent> acts;
        private Opened state;

        Hearing(Opened state, Context context) {
            this.state = state;
            this.context = context;
            this.acts = Acts.in(context);
        }

        void record(TrialEvent event) {
            acts.event(event);
            state = event.evolve(state);
        }

        Decision.Accepted<TrialEvent> accepted() {
            return (Decision.Accepted<TrialEvent>) acts.accept();
        }

        private long in(long millis) {
            return context.timestampMillis() + millis;
        }

        private CourtTerms terms() {
            return state.matter().terms();
        }

        private Optional<ReportedProject> report() {
            return state.matter().report();
        }

        /** The named jurors, if they are the present panel. */
        private Optional<NamedJury> beforeNamedJurors() {
            return state.matter().namedJury().filter(jury -> jury.is(state.panel()));
        }

        /** REPORT-04, COURT-14: all of them sit, so no beacon is needed. */
        private void summonNamedJurors() {
            NamedJury jury = state.matter().namedJury().orElseThrow();
            record(new TrialEvent.Summoned(jury.panel(), in(jury.voteMillis())));
        }

        /** TRIAL-03: whoever enlists from now on is not drawn for this round. */
        void convene() {
            Optional<NamedJury> jury = state.matter().namedJury();
            if (jury.filter(named -> named.jurors().isEmpty()).isPresent()) {
                // COURT-14: a model that nobody could overrule does not rule.
                end();
                return;
            }
            if (report().filter(report -> !report.screened()).isPresent()
                    || (jury.isPresent() && !state.panels().isEmpty())) {
                summonNamedJurors();
                return;
            }
            record(new TrialEvent.Convening());
            acts.ask(
                    state.matter().court(),
                    new CourtCommand.Convene(state.matter().number(), state.round()));
        }

        void askBeacon() {
            record(new TrialEvent.Asked(in(AGAIN_MILLIS)));
            acts.send(
                    ProcessId.committee(context.genesis().networkId()),
                    new CommitteeCommand.Await(new TrialCommand.Draw(state.round())));
        }

        void summon(Panel panel) {
            if (panel.seats().isEmpty() && report().isPresent()) {
                summonNamedJurors();
            } else if (panel.seats().isEmpty() && state.matter().appealJury().isPresent()) {
                // COURT-14: otherwise tying up the judges' bonds would keep a matter from the jurors too.
                record(new TrialEvent.Summoned(panel, in(0)));
                rule();
            } else if (panel.seats().isEmpty()) {
                end();
            } else {
                record(new TrialEvent.Summoned(panel, in(terms().sealMillis())));
            }
        }

        void open() {
            long millis = beforeNamedJurors().map(NamedJury::voteMillis).orElse(terms().openMillis());
            record(new TrialEvent.OpeningBegun(in(millis)));
            if (state.panel().allOpened()) {
                rule();
            }
        }

        /** TRIAL-05, TRIAL-06, REPORT-04. */
        void rule() {
            int ruling = state.matter().ruling(state.panel(), state.ruling());
            boolean last = state.round() == CourtTerms.MAX_APPEALS
                    || beforeNamedJurors().isPresent();
            if (report().isPresent() && !last && ruling == 0) {
                summonNamedJurors();
                return;
            }
            record(new TrialEvent.Ruled(ruling, in(terms().appealMillis())));
            if (last) {
                end();
            }
        }

        void end() {
            record(new TrialEvent.Ended(state.ruling()));
            acts.send(
                    state.matter().court(),
                    new CourtCommand.Settle(
                            state.matter().number(),
                            state.ruling(),
                            state.panels(),
                            state.abstainers(state.matter()
                                    .court()
                                    .equals(NetworkCourt.id(context.genesis().networkId())))));
        }
    }

    private record Answer(Opened state, Context context) implements TrialCommand.Visitor<Decision<TrialEvent>> {
        private static Decision<TrialEvent> wrongPhase(Stage now, String remedy) {
            String what = switch (now) {
                case HEARING -> "parties bring evidence";
                case CONVENING, DRAWING -> "jurors are drawn";
                case SEALING -> "jurors seal their votes";
                case OPENING -> "jurors open their votes";
                case RULED -> "there is a ruling, which can be appealed";
                case OVER -> "the trial is over";
            };
            return Decision.refuse(Code.WRONG_PHASE, what, remedy);
        }

        @Override
        public Decision<TrialEvent> on(TrialCommand.Open command) {
            return Decision.refuse(Code.ALREADY_DONE, "it was opened before", "claim something else");
        }

        /** TRIAL-02. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Submit command) {
            return submit(command, context.signer().address());
        }

        /** REPORT-03. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Testify command) {
            return context.sentBy(state.matter().court())
                    ? submit(new TrialCommand.Submit(command.text(), Optional.empty(), false), command.party())
                    : wrongPhase(state.stage(), "send the statement through its court");
        }

        private Decision<TrialEvent> submit(TrialCommand.Submit command, Hash party) {
            if (state.stage() != Stage.HEARING) {
                return wrongPhase(state.stage(), "bring evidence while it is heard");
            }
            if (!state.matter().parties().contains(party)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        new Identity(party).brief() + " is no party",
                        state.matter().parties().isEmpty()
                                ? "leave it to the jurors: a text is judged by what it says"
                                : "give your evidence to one of them");
            }
            if (state.matter().recomputed()) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED, "judges take only what they can recompute here", "ask for another review");
            }
            Optional<Refusal> unfitImage = command.image() ? unfitImage(command, party) : Optional.empty();
            if (unfitImage.isPresent()) {
                return new Decision.Refused<>(unfitImage.get());
            }
            long own = state.evidence().stream()
                    .filter(exhibit -> exhibit.party().equals(party))
                    .count();
            if (own >= MAX_EXHIBITS / state.matter().parties().size()) {
                return Decision.refuse(
                        Code.FULL, "you have brought " + own + " exhibits", "put what belongs together into one blob");
            }
            Optional<Decision<TrialEvent>> unfit =
                    state.matter().confidential() ? unlessSealed(command) : unlessTold(command);
            if (unfit.isPresent()) {
                return unfit.get();
            }
            return Acts.<TrialEvent>in(context)
                    .event(new TrialEvent.Submitted(
                            new Exhibit(party, command.text(), command.blob(), command.image())))
                    .accept();
        }

        /** TRIAL-12. */
        private Optional<Refusal> unfitImage(TrialCommand.Submit command, Hash party) {
            return command.blob().isEmpty()
                    ? Optional.of(
                            new Refusal(Code.INVALID_ARGUMENT, "an image without a blob", "name the image's blob"))
                    : state.unlessRoomForImage(party);
        }

        private static Optional<Decision<TrialEvent>> unlessTold(TrialCommand.Submit command) {
            return command.text().isBlank() || command.text().length() > MAX_TEXT
                    ? Optional.of(Decision.refuse(
                            Code.INVALID_ARGUMENT,
                            "a text of " + command.text().length() + " characters",
                            "write 1 to " + MAX_TEXT + ", and put more into a blob"))
                    : Optional.empty();
        }

        /** TRIAL-07. */
        private static Optional<Decision<TrialEvent>> unlessSealed(TrialCommand.Submit command) {
            return !command.text().isEmpty() || command.blob().isEmpty()
                    ? Optional.of(Decision.refuse(
                            Code.INVALID_ARGUMENT,
                            command.text().isEmpty() ? "there is no blob" : "everybody could read the text",
                            "encrypt it to the parties, and submit that blob alone, as jury evidence does"))
                    : Optional.empty();
        }

        /** TRIAL-03. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Draw command) {
            if (state.stage() != Stage.DRAWING
                    || command.round() != state.round()
                    || command.beacon().isEmpty()
                    || !context.sentByKind(Kind.COMMITTEE)) {
                return wrongPhase(state.stage(), "nothing is left to do");
            }
            return Acts.<TrialEvent>in(context)
                    .event(new TrialEvent.Asked(context.timestampMillis() + AGAIN_MILLIS))
                    .send(
                            state.matter().court(),
                            new CourtCommand.Empanel(
                                    state.matter().number(),
                                    state.round(),
                                    command.beacon().get()))
                    .accept();
        }

        @Override
        public Decision<TrialEvent> on(TrialCommand.Summon command) {
            if (state.stage() != Stage.DRAWING
                    || command.round() != state.round()
                    || !context.sentBy(state.matter().court())) {
                return wrongPhase(state.stage(), "let its court summon jurors when it asks for some");
            }
            var hearing = new Hearing(state, context);
            hearing.summon(new Panel(command.seats()));
            return hearing.accepted();
        }

        private Optional<JurySeat> seat() {
            return state.panels().isEmpty() ? Optional.empty() : state.panel().seat(context.signer());
        }

        private Decision<TrialEvent> noJuror() {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    context.signer().brief() + " has no seat in this round",
                    "wait until you are drawn");
        }

        /** TRIAL-04. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Seal command) {
            if (state.stage() != Stage.SEALING) {
                return wrongPhase(state.stage(), "seal a vote when jurors do");
            }
            Optional<JurySeat> seat = seat();
            if (seat.isEmpty()) {
                return noJuror();
            }
            if (seat.get().seal().isPresent()) {
                return Decision.refuse(Code.ALREADY_DONE, "your vote is sealed", "open it when jurors do");
            }
            var hearing = new Hearing(state, context);
            hearing.record(new TrialEvent.Voted(seat.get().sealed(command.commitment())));
            if (hearing.state.panel().allSealed()) {
                hearing.open();
            }
            return hearing.accepted();
        }

        @Override
        public Decision<TrialEvent> on(TrialCommand.Reveal command) {
            if (state.stage() != Stage.OPENING) {
                return wrongPhase(state.stage(), "open your vote when jurors do");
            }
            Optional<JurySeat> seat = seat();
            if (seat.isEmpty()) {
                return noJuror();
            }
            if (seat.get().choice() != JurySeat.SILENT) {
                return Decision.refuse(Code.ALREADY_DONE, "your vote is open", "nothing is left to do");
            }
            boolean machine = !seat.get().model().isEmpty();
            if (command.choice() < 0
                    || command.choice() > state.matter().rulings().size()
                    || machine
                            != command.reasoning()
                                    .filter(why -> why.model().equals(seat.get().model()))
                                    .isPresent()) {
                return Decision.refuse(
                        Code.INVALID_ARGUMENT,
                        "ruling " + command.choice() + (command.reasoning().isPresent() ? " with" : " without")
                                + " a model's reasoning",
                        "choose 0 to " + state.matter().rulings().size()
                                + "; judges give the reasoning of the model that they enlisted with, people none");
            }
            Hash seal = Panel.seal(context.self(), state.round(), context.signer(), command.choice(), command.salt());
            if (!seat.get().seal().filter(seal::equals).isPresent()) {
                return Decision.refuse(
                        Code.COMMITMENT_MISMATCH, "this is not what you have sealed", "open the vote that you sealed");
            }
            var hearing = new Hearing(state, context);
            hearing.record(new TrialEvent.Voted(seat.get().opened(command.choice(), command.reasoning())));
            if (hearing.state.panel().allOpened()) {
                hearing.rule();
            }
            return hearing.accepted();
        }

        /** TRIAL-07: what is shown later only some jurors would see, and others lose their bonds. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Disclose command) {
            if (state.stage() != Stage.SEALING || context.timestampMillis() >= state.disclosedMillis()) {
                return wrongPhase(
                        state.stage(), "show jurors the evidence in the first half of the time for sealing votes");
            }
            Hash party = context.signer().address();
            if (!state.matter().confidential() || !state.matter().parties().contains(party)) {
                return Decision.refuse(
                        Code.NOT_AUTHORISED,
                        state.matter().confidential()
                                ? context.signer().brief() + " is no party"
                                : "everybody can read the evidence",
                        "leave it to the parties of private trials");
            }
            var disclosure = new Disclosure(party, command.keys());
            return state.disclosures().contains(disclosure)
                    ? Decision.refuse(Code.ALREADY_DONE, "jurors have these keys", "nothing is left to do")
                    : Acts.<TrialEvent>in(context)
                            .event(new TrialEvent.Disclosed(disclosure))
                            .accept();
        }

        /** TRIAL-06. */
        @Override
        public Decision<TrialEvent> on(TrialCommand.Appeal command) {
            if (state.stage() != Stage.RULED
                    || command.round() != state.round() + 1
                    || !context.sentBy(state.matter().court())) {
                return wrongPhase(state.stage(), "appeal through its court, before the ruling stands");
            }
            var hearing = new Hearing(state, context);
            hearing.convene();
            return hearing.accepted();
        }
    }
}
