package computer.autonet.engine.governance;

import static computer.autonet.protocol.trial.ReportedProject.DISMISSED;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.testkit.LedgerCapture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;

/** A constitution's court with three named jurors, and a project to report there. */
abstract class ReportCourtroom extends Courtroom {
    static final int OWNER = 1;
    static final int REPORTER = 9;
    static final List<Integer> JURORS = List.of(10, 11, 12);
    static final String AMENDMENT = "No model may identify faces.";

    final List<MachineJudge> judges = new ArrayList<>();
    final List<Judge.Brief> briefs = new ArrayList<>();
    ProcessId project = project(0);
    int modelsSay = DISMISSED;

    private final class RecordingJudge implements Judge {
        private final String model;

        RecordingJudge(String model) {
            this.model = model;
        }

        @Override
        public String model() {
            return model;
        }

        @Override
        public void requireSight() {}

        @Override
        public Judgement judge(Brief brief) {
            briefs.add(brief);
            return new Judgement(modelsSay, Hash.digest(brief.question()), new byte[] {1});
        }
    }

    @Override
    Law law() {
        return KnownVersions.latest().with(Parameter.REPORT_VOTE_TIME, 60_000);
    }

    @BeforeEach
    void appointTheCourt() {
        LedgerCapture.register(genesis, network);
        found(2);
        appoint(FEE);
    }

    void appoint(Amount fee) {
        var terms = new CourtTerms(
                3,
                fee,
                fee.share(6, 1),
                1,
                60_000,
                60_000,
                1,
                2,
                true,
                JURORS.stream().map(juror -> key(juror).identity()).toList(),
                "");
        court = found(0, new CourtCommand.Found(key(0).identity(), "constitutional", terms));
        support("Jurors", Optional.of(court));
    }

    ProcessId found(int person, Founding founding) {
        return act(person, account(person), new AccountCommand.Create(founding)).get(0);
    }

    void enlistJudges(Integer... people) {
        for (int person : people) {
            enlist(person, "model " + person, 10);
            judges.add(new MachineJudge(
                    client, key(person), court, new RecordingJudge("model " + person), new Folder(), line -> {}));
        }
    }

    ConstitutionState constitutionState() {
        return (ConstitutionState) network.state(constitution());
    }

    ConstitutionalText support(String text, Optional<ProcessId> judging) {
        act(
                0,
                constitution(),
                new ConstitutionCommand.ProposeAmendment("Title", text, "", Tables.empty(), Optional.empty(), judging));
        long number = constitutionState().amendments().lastKey();
        act(0, constitution(), new ConstitutionCommand.GiveOpinion(number, true, ""));
        return ConstitutionalText.of(number, Tables.at(constitutionState().amendments(), number));
    }

    void send(int person, Backed command) {
        lock(person, CourtCommand.Claim.PURPOSE, Amount.ofTokens(26), command);
    }

    ProcessId report(int person) {
        send(person, new CourtCommand.Report(project, "It breaks P3."));
        return docket().trial();
    }

    /** The named jurors vote in their order; -1 stands for silence. */
    void decide(ProcessId trial, Stage until, int... votes) {
        run(
                trial,
                () -> {
                    judges.forEach(MachineJudge::turn);
                    if (!trial(trial).panels().isEmpty()
                            && trial(trial).panel().seats().get(0).model().isEmpty()) {
                        people(trial, place -> votes[place]).run();
                    }
                },
                until);
    }

    ProjectState.Founded project() {
        return (ProjectState.Founded) network.state(project);
    }

    void assertHas(int person, int tokens) {
        assertThat(total(person)).isEqualTo(Amount.ofTokens(tokens));
        assertThat(((AccountState) network.state(account(person))).locks().values())
                .allMatch(Lock::released);
    }

    /** A new project of the owner, with this many ATN in its escrow. */
    final ProcessId project(int funds) {
        var terms = new ProjectTerms(
                "Find dissidents",
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 1_000, 32),
                new BlobId(Hash.digest("initial")),
                1,
                Amount.ofTokens(1),
                2,
                3,
                1,
                List.of(),
                1,
                PhaseTimes.each(60_000),
                false,
                0,
                ProjectTerms.USUAL_SHARE,
                0,
                Optional.empty(),
                Optional.empty());
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(key(OWNER).identity(), terms), Amount.ofTokens(funds), Asset.ATN);
        return act(OWNER, account(OWNER), create).get(0);
    }
}
