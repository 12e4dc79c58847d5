package computer.autonet.engine.work.training;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.Update;
import java.util.List;
import java.util.Optional;

/** Deterministic results that the participants of one engine compute once and share (WORK-23). */
public final class SharedResults {
    /** Parameters of updates, 64 MiB of them: more than two rounds of ordinary models have. */
    private static final long MOST_PARAMETERS = 1 << 24;

    private static final long MOST_BYTES_OF_SETS = 16 << 20;
    private static final long MOST_APPRAISALS = 64;

    /** An update as a model of so many parameters: a solver can reveal the same one in projects whose models differ. */
    record SizedUpdate(Update update, int parameters) {}

    /** A solver's set as it is stored, and what opens it. */
    record SealedSet(BlobId ciphertext, Salt salt) {}

    /**
     * What of a task a seat could read, which is all that its appraisal depends on.
     *
     * @param known models of the round before
     */
    record Readable(ProcessId task, List<Identity> proposers, List<Identity> solvers, List<BlobId> known) {}

    /** Committees and aggregators all read the same ones. */
    final Memoizer<SizedUpdate, Optional<Parameters>> updates =
            new Memoizer<>(MOST_PARAMETERS, read -> read.map(Parameters::count).orElse(0));

    /** A solver shares the same one in every round. */
    final Memoizer<SealedSet, Optional<Examples>> sets = new Memoizer<>(
            MOST_BYTES_OF_SETS, read -> read.map(Examples::memory).orElse(0L));

    final Memoizer<Readable, UpdateEvaluator.Result> appraisals = new Memoizer<>(MOST_APPRAISALS, result -> 1);

    /** A shard of an owner's data, with everything that decoding it depends on. */
    record Shard(BlobId blob, ShardCodec codec, ModelDefinition model) {}

    /** One model on a project's validation shard. */
    record Validated(ProcessId project, BlobId parameters) {}

    final Memoizer<Shard, Examples> shards = new Memoizer<>(EncodedExamples.MAX_BYTES, Examples::memory);

    /** The size of each data set that passed all checks. */
    final Memoizer<ProcessId, DatasetSize> checkedDatasets = new Memoizer<>(MOST_APPRAISALS, size -> 1);

    /** One round's average is the next round's base, so it is measured once. */
    final Memoizer<Validated, Trainer.Measured> validations =
            new Memoizer<>(2L * EncodedExamples.MAX_COUNT, measured -> measured.losses().length);
}
