package computer.autonet.engine.work.training.replay;

import computer.autonet.base.BlobId;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.RoundStart;
import computer.autonet.engine.work.training.ShardCodec;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.TrainingSource.AuditData;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Sample;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Update;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Replays one accepted update for a challenger or a juror (CHAL-04). Its methods block. */
final class UpdateAudit {
    private static final Examination NOT_REVEALED =
            Examination.of(ChallengeOutcome.FALSE, "the stored update is not the revealed one");

    private final PublishedRound round;
    private final TrainingSource source;
    private final TaskState.Evidence evidence;
    private final Identity solver;
    private final TrainingReplay.Claim claim;
    private final TrainingPlan plan;
    private final RoundStart models;
    private final Parameters base;
    private final Optional<DataShare> share;
    private final List<Hash> seatKeys;
    private boolean hasReplayed;
    private Optional<Trainer.Trained> training = Optional.empty();

    UpdateAudit(PublishedRound round, Identity solver) {
        this.round = round;
        this.source = TrainingSource.of(round.terms());
        this.evidence = round.decided().evidence();
        this.solver = solver;
        Update update = round.decided().result().accepted().stream()
                .filter(accepted -> accepted.solver().equals(solver))
                .findFirst()
                .orElseThrow();
        this.claim = new TrainingReplay.Claim(round.task(), update, Tables.at(evidence.commitments(), solver));
        this.plan = Recipes.toTrainer(round.terms(), solver);
        this.models = round.start();
        this.base = models.start();
        TaskHistory history = round.await(TaskHistory.read(round.client(), round.task()));
        this.share = Optional.ofNullable(
                history.sharedWith(round.decided().result().certifiers()).get(solver));
        this.seatKeys = history.keysOf(round.decided().result().certifiers());
    }

    Examination examine(ProjectCommand.ChallengeWork challenge) {
        return examine(challenge, Function.identity());
    }

    /** A juror rejects a challenge whose key does not open the data, but its challenger has then learned nothing. */
    Examination examineOwn(ProjectCommand.ChallengeWork challenge) {
        return examine(challenge, UpdateAudit::upheldOrThrow);
    }

    private Examination examine(ProjectCommand.ChallengeWork challenge, Function<Examination, Examination> unread) {
        return withData(challenge.dataKey(), fault -> unread.apply(orFaultOfStored(fault)), data -> {
            Examination replayed =
                    challenge.work().segment() == 0 || claimsDivergence() ? whole(data) : segment(data, challenge);
            return replayed.outcome() == ChallengeOutcome.STANDS
                    ? faultOfUpdateBlob(data).orElse(replayed)
                    : replayed;
        });
    }

    /**
     * A challenge that jurors would uphold, if there is one. It names a sampled segment if it can, which convicts the seats too.
     *
     * @throws RefusedException if the update could not be examined
     */
    Optional<ProjectCommand.ChallengeWork> findFault() {
        Optional<Hash> key = keyToDisclose();
        // Seats had to read data, update and run, whichever segments were sampled.
        var unreadable = challenge(sampled().isEmpty() ? 0 : sampled().get(0) + 1, Optional.empty(), key);
        return withData(
                key,
                fault -> Optional.of(upheldOrThrow(orFaultOfStored(fault))).map(upheld -> unreadable),
                data -> findInTraining(data, key)
                        .or(() -> faultOfUpdateBlob(data).map(fault -> unreadable)));
    }

    private static Examination upheldOrThrow(Examination fault) {
        if (!fault.outcome().upholds()) {
            throw new RefusedException(
                    "CHALLENGE_UNFOUNDED",
                    "the update was not examined: " + fault.reason(),
                    "ask another seat of the round to check it");
        }
        return fault;
    }

    /** Stores a lost update again, if it can be rebuilt. */
    void restore() {
        var unused = withData(keyToDisclose(), Optional::of, this::faultOfUpdateBlob);
    }

    /** A challenge of this segment, or with 0 of the whole, with the evidence that jurors need. */
    ProjectCommand.ChallengeWork contest(int segment) {
        Optional<Hash> key = keyToDisclose();
        if (segment <= 1 || sampled().contains(segment - 1)) {
            return challenge(segment, Optional.empty(), key);
        }
        return challenge(
                segment,
                withData(key, fault -> Optional.empty(), data -> {
                    Optional<TrainingPoint> point = Optional.of(start());
                    for (int i = 1; i < segment; i++) {
                        point = point.flatMap(from -> advance(data, from));
                    }
                    return point.map(first -> store(data, first));
                }),
                key);
    }

    private Optional<ProjectCommand.ChallengeWork> findInTraining(AuditData data, Optional<Hash> key) {
        Optional<byte[]> shown = sampled().isEmpty() || claimsDivergence() ? Optional.empty() : shownRun();
        if (shown.isEmpty()) {
            int segment = !sampled().isEmpty() && claimsDivergence() ? sampled().get(0) + 1 : 0;
            return whole(data).outcome().upholds()
                    ? Optional.of(challenge(segment, Optional.empty(), key))
                    : Optional.empty();
        }
        Optional<OpenedTrace> run = open(data, shown.get());
        for (int index : sampled()) {
            if (run.flatMap(opened -> next(data, opened, index, Tables.at(opened.shown(), index)))
                    .isEmpty()) {
                return Optional.of(challenge(index + 1, Optional.empty(), key));
            }
        }
        TrainingPoint point = start();
        for (int index = 0; index < round.terms().recipe().segments(); index++) {
            Optional<TrainingPoint> next = next(data, run.orElseThrow(), index, point);
            if (next.isEmpty()) {
                return Optional.of(
                        challenge(index + 1, index == 0 ? Optional.empty() : Optional.of(store(data, point)), key));
            }
            point = next.get();
        }
        return Optional.empty();
    }

    private Examination whole(AuditData data) {
        return replay(data).isPresent()
                ? Examination.of(ChallengeOutcome.STANDS, "the training replays")
                : Examination.of(ChallengeOutcome.FALSE, "the training does not replay");
    }

    /** The whole training, if it gives what the solver committed to. An audit computes it at most once. */
    private Optional<Trainer.Trained> replay(AuditData data) {
        if (!hasReplayed) {
            Optional<Trainer.Trained> trained = round.await(TrainingReplay.whole(
                    round.trainer(), round.terms(), solver, base, data.examples(), Trainer.Watcher.NONE));
            training = claim.isOf(round.terms(), base, trained) ? trained : Optional.empty();
            hasReplayed = true;
        }
        return training;
    }

    private Examination segment(AuditData data, ProjectCommand.ChallengeWork challenge) {
        Optional<byte[]> shown = shownRun();
        if (shown.isEmpty()) {
            // Not FALSE: without the run, nothing shows that this segment is the forged one, for which seats might be
            // slashed.
            return Examination.missing(
                    whole(data).outcome().upholds() ? ChallengeOutcome.UNAVAILABLE : ChallengeOutcome.STANDS,
                    "the solver's run is missing");
        }
        Optional<OpenedTrace> run = open(data, shown.get());
        if (run.isEmpty()) {
            return Examination.of(ChallengeOutcome.FALSE, "the solver showed another run than it committed to");
        }
        int index = challenge.work().segment() - 1;
        Optional<TrainingPoint> first = index == 0
                ? Optional.of(start())
                : Optional.ofNullable(run.get().shown().get(index))
                        .or(() -> challenge
                                .point()
                                .flatMap(id -> load(
                                        data, id, run.get().trace().points().get(index))));
        if (first.isEmpty()) {
            return Examination.missing(
                    ChallengeOutcome.STANDS, "the challenger's point is missing or not in the trace");
        }
        boolean replays = first.get().step() == index * plan.segmentSteps()
                && next(data, run.get(), index, first.get()).isPresent();
        return Examination.of(
                replays ? ChallengeOutcome.STANDS : ChallengeOutcome.FALSE,
                "segment " + (index + 1) + (replays ? " replays" : " does not replay"));
    }

    /** CHAL-10: encryption is deterministic, so the plaintext gives back a lost blob bit for bit. */
    private Optional<Examination> faultOfUpdateBlob(AuditData data) {
        Update update = claim.update();
        Optional<byte[]> stored = round.ciphertext(update);
        if (stored.isPresent()) {
            return faultOf(stored.get());
        }
        Optional<byte[]> plaintext = rebuild(data);
        if (plaintext.isEmpty()) {
            return Optional.of(Examination.missing(
                    ChallengeOutcome.UNAVAILABLE, "the solver's update is missing, and its training does not replay"));
        }
        byte[] ciphertext =
                Sealing.seal(models.cipher().updateKey(Salt.of(update.salt().toArray())), plaintext.get());
        if (!BlobId.of(ciphertext).equals(update.ciphertext())) {
            return Optional.of(NOT_REVEALED);
        }
        storeAgain(ciphertext);
        return faultOf(ciphertext);
    }

    /** The finding does not depend on the upload, so a node that refuses it must not keep a juror from voting. */
    private void storeAgain(byte[] ciphertext) {
        round.await(round.client().putBlob(round.reader(), ciphertext).handle((id, failure) -> {
            if (failure != null && !(Causes.of(failure) instanceof RefusedException)) {
                throw new CompletionException(failure);
            }
            return failure == null;
        }));
    }

    /** The encoded update. A committed run ends in it, which spares the juror of one segment a whole replay. */
    private Optional<byte[]> rebuild(AuditData data) {
        Optional<byte[]> shown = sampled().isEmpty() || claimsDivergence() ? Optional.empty() : shownRun();
        return shown.flatMap(bytes -> open(data, bytes))
                .map(run -> plan.optimization()
                        .encodeUpdate(base, Parameters.of(run.last().parameters())))
                .or(() -> replay(data).map(trained -> TrainingDigest.encode(round.terms(), base, trained)));
    }

    /** Without the data, only the stored update can be checked. */
    private Examination orFaultOfStored(Examination withoutData) {
        return withoutData.outcome().upholds()
                ? withoutData
                : round.ciphertext(claim.update()).flatMap(this::faultOf).orElse(withoutData);
    }

    private Optional<Examination> faultOf(byte[] ciphertext) {
        return models.open(claim.update(), ciphertext).flatMap(models::decode).isPresent()
                ? Optional.empty()
                : Optional.of(NOT_REVEALED);
    }

    /** The size of the solver's data; none if it cannot be read, in which case nothing is replayed. */
    DatasetSize dataSize(Optional<Hash> disclosed) {
        return withData(
                disclosed,
                fault -> DatasetSize.NONE,
                data -> DatasetSize.of(round.model(), List.of(data.examples()), data.examples()));
    }

    /** Applies {@code use} to the data, or {@code fault} to the finding that its absence leads to. */
    private <T> T withData(Optional<Hash> disclosed, Function<Examination, T> fault, Function<AuditData, T> use) {
        return source.withAuditData(round, claim.update(), share, disclosed, fault, use);
    }

    private Optional<Hash> keyToDisclose() {
        return share.flatMap(shared -> source.keyToDisclose(round, shared, seatKeys));
    }

    /** A solver that named no run has shown an empty one. */
    private Optional<byte[]> shownRun() {
        Optional<BlobId> run = share.flatMap(DataShare::run);
        return run.isEmpty()
                ? Optional.of(new byte[0])
                : round.blob(
                        run.get(),
                        OpenedTrace.size(
                                round.terms().recipe().segments(), sampled().size(), base.count()));
    }

    private Optional<OpenedTrace> open(AuditData data, byte[] run) {
        return ShardCodec.decrypt(data.runKey().get(), run)
                .flatMap(bytes -> TrainingReplay.committedRun(claim, plan, base, sampled(), bytes));
    }

    /** Optimiser moments leak gradients, so a point is encrypted like the run. */
    private BlobId store(AuditData data, TrainingPoint point) {
        return round.await(round.client()
                .putBlob(round.reader(), Sealing.seal(data.runKey().get().bound(point.root()), point.toBytes())));
    }

    private Optional<TrainingPoint> load(AuditData data, BlobId id, Hash root) {
        int size = TrainingPoint.size(base.count());
        return round.blob(id, size)
                .flatMap(bytes -> ShardCodec.decrypt(data.runKey().get().bound(root), bytes))
                .filter(bytes -> bytes.length == size)
                .map(bytes -> TrainingPoint.read(ByteBuffer.wrap(bytes), base.count()))
                .filter(point -> point.root().equals(root));
    }

    /** The end of a segment, if it is the point that the trace names. */
    private Optional<TrainingPoint> next(AuditData data, OpenedTrace run, int index, TrainingPoint from) {
        return advance(data, from)
                .filter(end -> end.root().equals(run.trace().points().get(index + 1)));
    }

    private Optional<TrainingPoint> advance(AuditData data, TrainingPoint from) {
        return round.await(TrainingReplay.outcome(round.trainer().advance(plan, from, data.examples())));
    }

    private TrainingPoint start() {
        return TrainingPoint.start(base.toArray());
    }

    private List<Integer> sampled() {
        return evidence.sample(solver).map(Sample::segments).orElse(List.of());
    }

    private boolean claimsDivergence() {
        return source.claimsDivergence(claim, round.terms(), base);
    }

    private ProjectCommand.ChallengeWork challenge(int segment, Optional<BlobId> point, Optional<Hash> key) {
        return new ProjectCommand.ChallengeWork(
                ContestedWork.update(round.task(), solver).atSegment(segment), point, key, Optional.empty());
    }
}
