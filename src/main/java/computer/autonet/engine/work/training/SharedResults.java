package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.work.training.evaluation.UpdateEvaluator;
import computer.autonet.engine.work.training.replay.TrainingDigest;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.UpdateFormat;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Deterministic results that the participants of one engine compute once and share (WORK-23). */
public final class SharedResults {
    /** Parameters of updates, 64 MiB of them: more than two rounds of ordinary models have. */
    private static final long MOST_PARAMETERS = 1 << 24;

    private static final long MOST_BYTES_OF_SETS = 16 << 20;
    private static final long MOST_APPRAISALS = 64;

    /** If the heap allows, room for the three largest shards of a round of trees, which would otherwise be read and hashed again. */
    private static final long MAX_SHARD_BYTES = Math.max(
            EncodedExamples.MAX_BYTES, Math.min(384 << 20, Runtime.getRuntime().maxMemory() / 12));

    /** Four unsettled rounds in each of 64 projects. */
    private static final long MAX_TASKS = 256;

    /** The least size that a cached result counts as, which bounds the number of small ones. */
    private static final long MIN_WEIGHT = 1 << 15;

    /** An update as a model of so many parameters: a solver can reveal the same one in projects whose models differ. */
    record SizedUpdate(Update update, int parameters) {}

    /** A solver's set as it is stored, and what opens it. */
    record SealedSet(BlobId ciphertext, Salt salt) {}

    /**
     * What of a task a seat could read, which is all that its appraisal depends on.
     *
     * @param known models of the round before
     */
    public record Readable(ProcessId task, List<Identity> proposers, List<Identity> solvers, List<BlobId> known) {}

    /** Committees and aggregators all read the same ones. */
    final Memoizer<SizedUpdate, Optional<Parameters>> updates =
            new Memoizer<>(MOST_PARAMETERS, read -> read.map(Parameters::count).orElse(0));

    /** A solver shares the same one in every round. */
    final Memoizer<SealedSet, Optional<Examples>> sets = new Memoizer<>(
            MOST_BYTES_OF_SETS, read -> read.map(Examples::memory).orElse(0L));

    public final Memoizer<Readable, UpdateEvaluator.Result> appraisals = new Memoizer<>(MOST_APPRAISALS, result -> 1);

    /** A shard of an owner's data, with everything that decoding it depends on. */
    record Shard(BlobId blob, ShardCodec codec, ModelDefinition model) {}

    /** One model on a project's validation shard. */
    public record Validated(ProcessId project, BlobId parameters) {}

    final Memoizer<Shard, Examples> shards = new Memoizer<>(MAX_SHARD_BYTES, Examples::memory);

    /** A published model as the start of a round, with everything that decoding and checking it depends on. */
    record Start(BlobId blob, BlobCipher cipher, ModelDefinition model, UpdateFormat format) {}

    /** Every duty of a round needs it, and would read, hash and check it again. At most four are kept. */
    final Memoizer<Start, Parameters> starts =
            new Memoizer<>(MOST_PARAMETERS / 2, model -> Math.max(MOST_PARAMETERS / 8, model.count()));

    /** Whether the participants take the larger shards of a training on this machine (LEARN-17). */
    volatile boolean localShards;

    /** The size of each data set that passed all checks. */
    final Memoizer<ProcessId, DatasetSize> checkedDatasets = new Memoizer<>(MOST_APPRAISALS, size -> 1);

    /** @param repeat 0 for the first timing of this project's model */
    public record TimingRun(ProcessId project, int repeat) {}

    public record Timing(Duration time, long measuredAtMillis) {}

    public final Memoizer<TimingRun, Timing> stepTimes = new Memoizer<>(MAX_TASKS, time -> 1);
    public final Memoizer<TimingRun, Timing> exampleTimes = new Memoizer<>(MAX_TASKS, time -> 1);

    /** One round's average is the next round's base, so it is measured once. */
    public final Memoizer<Validated, Trainer.Measured> validations =
            new Memoizer<>(2L * EncodedExamples.MAX_COUNT, measured -> measured.losses().length);

    public record Slot(ProcessId task, Identity member) {}

    record Average(ProcessId task, List<Identity> solvers) {}

    public record Training(TrainingPlan plan, BlobId start, BlobId examples) {}

    record Download(BlobId blob, long maxBytes) {}

    final Memoizer<Slot, Optional<RoundUpdates.Fetched>> fetched = new Memoizer<>(
            2 * RoundUpdates.MAX_HEAP_BYTES,
            read -> read.map(update -> Math.max(MIN_WEIGHT, update.heapBytes())).orElse(0L));

    /** A seat needs the same average for its vote and for its attestation. */
    final Memoizer<Average, Parameters> averages =
            new Memoizer<>(MOST_PARAMETERS / 2, model -> Math.max(MIN_WEIGHT, model.count()));

    public final Memoizer<Training, TrainingDigest> trainings =
            new Memoizer<>(MOST_PARAMETERS, digest -> Math.max(MIN_WEIGHT, digest.losses().length));

    /** The tasks that count of each proposer's set. An unreadable set is not kept, because it may turn up. */
    public final Memoizer<Slot, Optional<List<HiddenTasks.Measured>>> hiddenTasks =
            new Memoizer<>(MOST_APPRAISALS, set -> set.isPresent() ? 1 : 0);

    /** One model on a round's hidden tasks. */
    public record Answered(ProcessId task, BlobId parameters, BlobId tasks) {}

    public final Memoizer<Answered, Double> hiddenRewards = new Memoizer<>(MOST_APPRAISALS, reward -> 1);

    final Memoizer<ProcessId, TaskTerms> terms = new Memoizer<>(MAX_TASKS, task -> 1);

    /** Only joins concurrent downloads; the work store keeps the results. */
    final Memoizer<Download, Optional<byte[]>> downloads = new Memoizer<>(0, bytes -> 0);

    /** The data of each unfinished project. The trials of a search share their shards. */
    final Map<ProcessId, OwnerData> datasetsInUse = new ConcurrentHashMap<>();

    /** One identity's access to a project's key. */
    record Reader(Identity identity, ProjectAccess access) {}

    /** Opening a key takes a key exchange for every member. */
    final Memoizer<Reader, ProjectCiphers> ciphers = new Memoizer<>(MAX_TASKS, opened -> 1);

    /** For each confidential project whose key was opened, the view of a trainer that can read its frozen weights. */
    final Map<ProcessId, UnaryOperator<Trainer>> trainerViews = new ConcurrentHashMap<>();

    private @Nullable SharedResults onCpu;

    /** Separate caches for an engine with a device, which hold only what the CPU has computed (DEVICE-04). */
    public synchronized SharedResults onCpu() {
        if (onCpu == null) {
            onCpu = new SharedResults();
            onCpu.localShards = localShards;
        }
        return onCpu;
    }

    /** LEARN-17. Call it before the first participant starts. */
    public void acceptLocalShards() {
        localShards = true;
    }

    /** Keeps a task's terms for its average and its checks, which come after the task has ended. */
    public void remember(ProcessId task, TaskState state) {
        TaskState.evidenceOf(state).ifPresent(evidence -> terms.put(task, evidence.terms()));
    }

    /** Drops a confidential project's opened key. */
    public void forgetKey(ProcessId project, ProjectAccess access) {
        trainerViews.remove(project);
        starts.forgetIf(start -> start.cipher().encrypts());
        ciphers.forgetIf(reader -> reader.access().equals(access));
    }
}
