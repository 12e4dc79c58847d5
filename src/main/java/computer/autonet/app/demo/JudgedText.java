package computer.autonet.app.demo;

import static computer.autonet.app.demo.Citizens.PATIENCE_MILLIS;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Amendment;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A text to stand beside the principles: its guardian supports it, and then judges must find that it fits. */
final class JudgedText {
    private static final List<String> JURORS = List.of("cem", "dana", "eve");
    private static final int MODELS = 2;
    private static final long LOOK_MILLIS = 250;

    /** Each judge asks its model twice, one after the other where they share a machine. */
    private static final long MODELS_PATIENCE_MILLIS = 15 * PATIENCE_MILLIS;

    private static final Amount FEE = Amount.ofTokens(1);
    private static final Amount BOND = Amount.ofTokens(5);

    private final Citizens people;
    private final BeaconMakers committee;
    private final List<LanguageModel> models;
    private final Path folder;
    private final boolean machines;

    JudgedText(Citizens people, BeaconMakers committee, List<LanguageModel> models, Path folder) {
        this.people = people;
        this.committee = committee;
        this.models = List.copyOf(models);
        this.folder = folder;
        this.machines =
                models.stream().map(model -> model.judge().model()).distinct().count() >= MODELS;
    }

    /**
     * What came of it.
     *
     * @param judges who judged it: people, or the models by name
     * @param verdict adopted, rejected, or waiting if judges did not agree
     */
    record Result(String title, String judges, String verdict) {}

    Result judge() throws InterruptedException {
        people.say("");
        people.say(
                "An addition to the constitution needs the approval of guardians and a court: \"Say what you mean.\"");
        String judges = machines
                ? models.stream().map(model -> model.judge().model()).distinct().collect(Collectors.joining(", "))
                : "people";
        people.say(
                "    %s",
                machines
                        ? "judges with the language models " + judges + " must agree"
                        : (models.isEmpty()
                                        ? "no language model is configured"
                                        : "one language model never decides alone")
                                + ": the guard and people decide");
        ProcessId court = people.create("ann", new CourtCommand.Found(people.who("ann"), "fair", terms()), Amount.ZERO);
        List<MachineJudge> sitting = new ArrayList<>();
        for (int i = 0; i < JURORS.size(); i++) {
            enlist(JURORS.get(i), court, i, sitting);
        }
        awaitJurors(court);
        adopt("Judges", "They look at texts.", Optional.of(court));
        long number = adopt("Clarity", "Say what you mean.", Optional.empty());
        people.say("    the guardian supports it; now it waits for the court's verdict");
        lock(
                "ben",
                court,
                CourtCommand.Claim.PURPOSE,
                FEE.share(JURORS.size(), 1),
                new CourtCommand.Review(ConstitutionalText.of(number, amendment(number))));
        TrialState.Opened trial = await(court, sitting);
        return new Result("Clarity", judges, told(number, trial));
    }

    private CourtTerms terms() {
        long vote = machines ? MODELS_PATIENCE_MILLIS : PATIENCE_MILLIS;
        return new CourtTerms(JURORS.size(), FEE, BOND, 1_000, vote, vote, 1_000, machines ? MODELS : 0);
    }

    private void enlist(String juror, ProcessId court, int place, List<MachineJudge> sitting) {
        String name = "";
        if (machines) {
            LanguageModel model = models.get(place % models.size());
            name = model.judge().model();
            String who = juror + " with " + name;
            sitting.add(new MachineJudge(
                    people.node().client(),
                    people.key(juror),
                    court,
                    model.judge(),
                    new WorkFolder(folder.resolve("judge-" + juror)),
                    line -> people.say("    %s: %s", who, line)));
        }
        lock(juror, court, CourtCommand.Enlist.PURPOSE, BOND, new CourtCommand.Enlist(name));
    }

    /** COURT-04: only those judge a text who were there before it. */
    private void awaitJurors(ProcessId court) throws InterruptedException {
        people.until(court, CourtState.Founded.class, now -> now.jurors().size() >= JURORS.size());
    }

    private void lock(String who, ProcessId court, String purpose, Amount amount, Backed command) {
        people.act(who, people.account(who), CourtCommand.lock(court, purpose, amount, people.now(), command));
    }

    private Amendment amendment(long number) {
        return Tables.at(
                people.state(people.constitution(), ConstitutionState.class).amendments(), number);
    }

    private long adopt(String title, String text, Optional<ProcessId> court) {
        people.act(
                "ann",
                people.constitution(),
                new ConstitutionCommand.ProposeAmendment(title, text, "", Tables.empty(), Optional.empty(), court));
        long number = people.state(people.constitution(), ConstitutionState.class)
                .amendments()
                .lastKey();
        people.act("ann", people.constitution(), new ConstitutionCommand.GiveOpinion(number, true, ""));
        return number;
    }

    private TrialState.Opened await(ProcessId court, List<MachineJudge> sitting) throws InterruptedException {
        long end = System.nanoTime() + 3 * (machines ? MODELS_PATIENCE_MILLIS : PATIENCE_MILLIS) * 1_000_000;
        while (System.nanoTime() < end) {
            committee.handIn();
            for (Docket docket :
                    people.state(court, CourtState.Founded.class).trials().values()) {
                // Before it asks for jurors, a trial may not be there yet.
                if (docket.askedMillis() > 0) {
                    var trial = people.state(docket.trial(), TrialState.Opened.class);
                    if (trial.stage() == Stage.OVER) {
                        return trial;
                    }
                    if (!machines) {
                        JURORS.forEach(juror -> vote(juror, docket.trial(), trial));
                    }
                }
            }
            sitting.forEach(MachineJudge::turn);
            Thread.sleep(LOOK_MILLIS);
        }
        throw new IllegalStateException(court + " did not finish");
    }

    private void vote(String juror, ProcessId trial, TrialState.Opened state) {
        Optional<JurySeat> seat =
                state.panels().isEmpty() ? Optional.empty() : state.panel().seat(people.who(juror));
        if (seat.isEmpty()) {
            return;
        }
        Hash salt = Hash.of(people.key(juror).salt(trial, state.round(), "vote").toArray());
        if (state.stage() == Stage.SEALING && seat.get().seal().isEmpty()) {
            people.act(
                    juror, trial, new TrialCommand.Seal(Panel.seal(trial, state.round(), people.who(juror), 1, salt)));
        } else if (state.stage() == Stage.OPENING && seat.get().choice() == JurySeat.SILENT) {
            people.act(juror, trial, new TrialCommand.Reveal(1, salt, Optional.empty()));
            people.say("    %-5s finds it consistent with the principles", juror);
        }
    }

    /** The court tells the constitution a moment after its trial is over. */
    private String told(long number, TrialState.Opened trial) throws InterruptedException {
        while (trial.ruling() > 0 && amendment(number).verdict() == Verdict.WAITING) {
            Thread.sleep(LOOK_MILLIS);
        }
        Verdict verdict = amendment(number).verdict();
        people.say(
                "    %s",
                switch (verdict) {
                    case ADOPTED -> "it is added to the constitution";
                    case REJECTED -> "it violates a principle, and is rejected";
                    default -> "judges did not agree: it stays pending, and human jurors can decide";
                });
        return verdict.name().toLowerCase(Locale.ROOT);
    }
}
