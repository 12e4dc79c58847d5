package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.audit.AuditReport;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.LogSource;
import computer.autonet.audit.Verifier;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.replay.RoundAuditor;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.trial.CourtTerms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** A workshop whose project names a court of three computing jurors. A challenge costs 3 ATN. */
final class ChallengeCourt {
    static final int CHALLENGER = 11;
    static final long WINDOW_MILLIS = 120_000;

    final OwnerDataWorkshop workshop;
    final ProcessId court;
    final SoftmaxTrainer jurorsTrainer = new SoftmaxTrainer(Runnable::run);
    final List<String> log = new ArrayList<>();
    Optional<Trainer> otherTrainer = Optional.empty();
    Duration limit = Duration.ofHours(1);
    Aggregation aggregation = Aggregation.FEDAVG;
    long windowMillis = WINDOW_MILLIS;
    boolean openData = true;
    List<Integer> enlisted = OUTSIDERS;
    private final List<ComputingJuror> jurors = new ArrayList<>();

    ChallengeCourt(long seed) {
        this(seed, World.Faults.NONE);
    }

    ChallengeCourt(long seed, World.Faults faults) {
        this(seed, faults, RulesFeature.LATEST_VERSION);
    }

    ChallengeCourt(long seed, World.Faults faults, int rulesVersion) {
        this(new OwnerDataWorkshop(seed, faults, 300, CHALLENGER, rulesVersion), faults);
    }

    ChallengeCourt(OwnerDataWorkshop workshop, World.Faults faults) {
        this(workshop, faults, 1_000);
    }

    ChallengeCourt(OwnerDataWorkshop workshop, World.Faults faults, long appealMillis) {
        this.workshop = workshop;
        long vote = faults.equals(World.Faults.NONE) ? 40_000 : 1_200_000;
        var terms = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(5), 86_400_000, vote, vote, appealMillis, 0);
        court = submit(
                        0,
                        new AccountCommand.Create(
                                new CourtCommand.Found(identity(0), "replay", terms), Amount.ZERO, Asset.ATN))
                .created()
                .get(0);
        workshop.until(
                () -> workshop.world.read(court, CourtState.Founded.class).isPresent());
        workshop.acceptedCourts.add(court);
    }

    /** A network in which a seat stamps and a challenge is tried, so that its logs have every such command. */
    static World played() {
        var played = new ChallengeCourt(1);
        played.workshop.duties.put(4, Behaviour.STAMP);
        played.workshop.rounds = 2;
        played.start().file(CHALLENGER, new ProjectCommand.ChallengeWork(ContestedWork.average(played.published(1))));
        played.finish();
        return played.workshop.world;
    }

    Receipt submit(int person, Command command) {
        return workshop.await(workshop.client().submit(key(person), workshop.world.account(identity(person)), command));
    }

    ChallengeCourt cheat(Duties duties, Integer... people) {
        List.of(people).forEach(person -> workshop.duties.put(person, duties));
        return this;
    }

    ChallengeCourt start() {
        for (int juror : enlisted) {
            submit(
                    juror,
                    CourtCommand.lock(
                            court,
                            CourtCommand.Enlist.PURPOSE,
                            Amount.ofTokens(50),
                            workshop.world.nowMillis(),
                            new CourtCommand.Enlist("")));
        }
        restartJurors();
        // Longer than two hosts' clocks differ, so that the jurors count as enlisted before the first round.
        workshop.pass(10_000);
        boolean replayed = !workshop.privateData;
        workshop.safeguards = new Safeguards(
                replayed,
                aggregation,
                Optional.of(new ChallengeTerms(court, windowMillis, openData && workshop.solverData && replayed)),
                List.of());
        workshop.start();
        return this;
    }

    void restartJurors() {
        jurors.clear();
        for (int juror : enlisted) {
            var auditor = new RoundAuditor(workshop.client(), otherTrainer.orElse(jurorsTrainer), key(juror));
            jurors.add(new ComputingJuror(
                    workshop.client(), key(juror), court, List.of(auditor.examiner(limit)), log::add));
        }
    }

    /** Waits for a round, and returns its task. */
    ProcessId published(int round) {
        workshop.until(() -> workshop.state().models().size() >= round);
        return workshop.logged(workshop.project(), ProjectEvent.PayHeld.class)
                .get(round - 1)
                .pending()
                .task();
    }

    TaskState.Evidence evidence(int round) {
        return workshop.world
                .read(published(round), TaskState.Decided.class)
                .orElseThrow()
                .evidence();
    }

    ContestedWork update(int round, int solver) {
        return ContestedWork.update(published(round), identity(solver));
    }

    RoundAuditor auditor(int person) {
        return new RoundAuditor(workshop.client(), otherTrainer.orElse(new SoftmaxTrainer(Runnable::run)), key(person));
    }

    ProcessId file(int person, Challenge challenge) {
        return new ChallengeFiler(workshop.client(), key(person))
                .file(court, workshop.project(), challenge)
                .trial();
    }

    /** Challenges work that this person finds to be false. */
    ProcessId expose(int person, ContestedWork work) {
        return file(person, auditor(person).findFault(work).orElseThrow());
    }

    CourtState.Founded state() {
        return workshop.world.read(court, CourtState.Founded.class).orElseThrow();
    }

    /** Lets jurors work until the condition holds. */
    void judgeUntil(BooleanSupplier condition) {
        long end = workshop.world.nowMillis() + 20_000_000;
        while (!condition.getAsBoolean()) {
            assertThat(workshop.world.nowMillis())
                    .as(() -> workshop.state().stage() + " " + log + workshop.troubles())
                    .isLessThan(end);
            if (!state().trials().values().stream().allMatch(Docket::over)) {
                jurors.forEach(ComputingJuror::turn);
            }
            workshop.pass(500);
        }
    }

    List<ChallengeOutcome> verdicts() {
        return workshop.logged(workshop.project(), ProjectEvent.ChallengeEnded.class).stream()
                .map(ended -> ended.verdict().outcome())
                .toList();
    }

    /** Runs until all rounds are settled, then replays every log and adds up the ledger. */
    void finish() {
        judgeUntil(() -> workshop.state().nonFinal().pending().isEmpty()
                && (workshop.state().stage() instanceof Stage.Complete
                        || workshop.state().stage() instanceof Stage.Paused));
        workshop.finish();
    }

    /** What {@code verify} says of an export. */
    AuditReport verify(Path folder) {
        return verify(workshop, folder);
    }

    static AuditReport verify(OwnerDataWorkshop workshop, Path folder) {
        World world = workshop.world;
        LogSource logs = new LogSource() {
            @Override
            public String genesisJson() {
                return GenesisCodec.toJson(world.genesis);
            }

            @Override
            public List<ProcessId> processes() {
                return world.all().stream()
                        .filter(host -> !host.journal.isEmpty())
                        .map(host -> host.id)
                        .toList();
            }

            @Override
            public List<Bytes> entries(ProcessId process, long fromSlot) {
                return world.host(process).journal.stream()
                        .skip(fromSlot)
                        .map(Stored::bytes)
                        .toList();
            }

            @Override
            public Optional<byte[]> blob(BlobId id) {
                return Optional.ofNullable(workshop.blobs.get(id.hash()));
            }
        };
        var unused = new Exporter(logs, note -> {}).write(folder);
        return new Verifier(new ExportFolder(folder)).verify();
    }
}
