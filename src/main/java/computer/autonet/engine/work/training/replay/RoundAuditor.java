package computer.autonet.engine.work.training.replay;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/** Recomputes the updates and averages of published rounds, for challengers and jurors alike (CHAL-04). Its methods block. */
public final class RoundAuditor {
    private final NetworkClient client;
    private final Trainer trainer;
    private final SigningKey key;

    /** Reads encrypted data, and stores evidence, with {@code key}. */
    public RoundAuditor(NetworkClient client, Trainer trainer, SigningKey key) {
        this.client = client;
        this.trainer = trainer.withBlobs(blob -> client.getBlob(blob.id(), blob.size()));
        this.key = key;
    }

    /** A juror's view. Anyone can name a court in a project, so it abstains from a replay that would take longer than the limit. */
    public ChallengeExaminer examiner(Duration limit) {
        return (subject, challenge) -> challenge instanceof ProjectCommand.ChallengeWork contested
                ? Optional.of(examine(contested, limit))
                : Optional.empty();
    }

    private Examination examine(ProjectCommand.ChallengeWork challenge, Duration limit) {
        ContestedWork work = challenge.work();
        PublishedRound round = round(work);
        if (work.solver().isEmpty()) {
            return examineAverage(round, needed -> needed.compareTo(limit) <= 0);
        }
        Duration needed = replayTime(round, work, challenge.dataKey());
        return needed.compareTo(limit) > 0
                ? Examination.of(
                        ChallengeOutcome.UNDECIDED,
                        "the replay would take " + needed.toSeconds() + " s, too long for this court")
                : audit(round, work).examine(challenge);
    }

    /** WORK-25. The time of a built-in network does not depend on its data. */
    private Duration replayTime(PublishedRound round, ContestedWork work, Optional<Hash> dataKey) {
        TrainingPlan plan = Recipes.toTrainer(round.terms().recipe());
        DatasetSize size =
                plan.model() instanceof ModelManifest ? audit(round, work).dataSize(dataKey) : DatasetSize.NONE;
        return Duration.ofMillis(await(DutyTimes.ofReplay(round.trainer(), plan, size))
                .replayMillis(work.segment() == 0 ? plan.steps() : plan.segmentSteps()));
    }

    /** CHAL-10: restores lost inputs if there is time, so that they cannot shield a false average. */
    private Examination examineAverage(PublishedRound round, Predicate<Duration> affordable) {
        Examination found = round.examineAverage();
        if (!found.provisional()
                || RoundPolicies.verification(round.terms())
                        .unfitUpdateChallenge()
                        .isPresent()) {
            return found;
        }
        List<ContestedWork> lost = round.decided().result().averaged().stream()
                .filter(update -> round.ciphertext(update).isEmpty())
                .map(update -> ContestedWork.update(round.task(), update.solver()))
                .toList();
        if (!affordable.test(lost.stream()
                .map(work -> replayTime(round, work, Optional.empty()))
                .reduce(Duration.ZERO, Duration::plus))) {
            return found;
        }
        lost.forEach(work -> audit(round, work).restore());
        return round.examineAverage();
    }

    /** The challenge that jurors would uphold; empty if the work is correct. It stores the evidence in the network. */
    public Optional<ProjectCommand.ChallengeWork> findFault(ContestedWork work) {
        PublishedRound round = round(work);
        if (work.solver().isEmpty()) {
            return ifUpheld(new ProjectCommand.ChallengeWork(work), examineAverage(round, needed -> true));
        }
        UpdateAudit audit = audit(round, work);
        if (work.segment() == 0) {
            return audit.findFault();
        }
        ProjectCommand.ChallengeWork challenge = audit.contest(work.segment());
        return ifUpheld(challenge, audit.examineOwn(challenge));
    }

    /** The challenge of this work with its evidence, whether or not the work is false. */
    public ProjectCommand.ChallengeWork contest(ContestedWork work) {
        return work.solver().isEmpty()
                ? new ProjectCommand.ChallengeWork(work)
                : audit(round(work), work).contest(work.segment());
    }

    private static Optional<ProjectCommand.ChallengeWork> ifUpheld(
            ProjectCommand.ChallengeWork challenge, Examination found) {
        if (found.provisional() && !found.outcome().upholds()) {
            throw new RefusedException(
                    "CHALLENGE_UNFOUNDED", found.reason(), "challenge the update with --solver alone");
        }
        return found.outcome().upholds() ? Optional.of(challenge) : Optional.empty();
    }

    /** The warm-up fails on a machine whose bits differ from everyone else's. */
    private UpdateAudit audit(PublishedRound round, ContestedWork work) {
        await(round.trainer().warmUp(round.model()));
        return new UpdateAudit(round, work.solver().orElseThrow());
    }

    private PublishedRound round(ContestedWork work) {
        TaskState.Decided decided =
                await(client.state(work.task(), TaskState.Decided.class)).orElseThrow();
        try {
            return await(PublishedRound.open(client, trainer, key, work.task(), decided));
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RefusedException refused ? refused : e;
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        return client.timer().await(answer.toCompletableFuture());
    }
}
