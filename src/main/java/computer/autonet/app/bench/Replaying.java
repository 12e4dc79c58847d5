package computer.autonet.app.bench;

import com.sun.management.OperatingSystemMXBean;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.replay.LossDigest;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.engine.work.training.replay.TrainingReplay;
import computer.autonet.ml.data.DataSets;
import computer.autonet.ml.data.Partition;
import computer.autonet.ml.data.Split;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.crypto.NativeBulk;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.ReplayChecks;
import computer.autonet.protocol.task.Update;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;

/**
 * Processor time of a solver's training with its trace, and of a seat's check of some of its segments (WORK-19), from the sealed data
 * and the sealed run to the finding. The samples take turns and together have each segment once, so that their mean is that of drawn
 * ones.
 */
final class Replaying implements Benchmark {
    private static final int SOLVERS = 3;
    private static final int SEATS = 3;

    /** Enough for the coarse clock of processor time. */
    private static final int WITNESS_REPEATS = 10_000;

    private static final int LONG_STEPS = 1_280;
    private static final int LONG_SAMPLES = 4;

    @Override
    public String name() {
        return "replay";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) {
        // As nodes and workers do.
        NativeBulk.useForSealing();
        var trainer = new PyTorchTrainer(PyTorchTrainer.defaultCache());
        GreyImages data = Partition.of(DataSets.digits(), 1)
                .shares(SOLVERS, Split.parse("iid"))
                .get(0)
                .canonical();
        var plan = TrainingPlan.standard(
                new ModelSpec(ModelSpec.Architecture.MLP, data.rows(), data.cols(), data.classes()), 1);
        var figures = new TreeMap<String, Object>();
        new Work(trainer, plan.withSteps(LONG_STEPS), data, LONG_SAMPLES).measure("long", seconds, figures);
        new Work(trainer, plan, data, 1).measure("standard", seconds, figures);
        return figures;
    }

    private static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }

    /** Of all threads: the engine has its own. */
    private static double cpuMillis(Runnable work) {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long from = system.getProcessCpuTime();
        work.run();
        return (system.getProcessCpuTime() - from) / 1e6;
    }

    /** A blob as a seat gets it. */
    private record Sealed(Salt salt, byte[] ciphertext, BlobId id) {
        static Sealed of(byte[] plaintext) {
            Salt salt = Salt.of(Hash.digest(plaintext).toArray());
            byte[] ciphertext = Sealing.seal(salt, plaintext);
            return new Sealed(salt, ciphertext, BlobId.of(ciphertext));
        }

        byte[] open() {
            if (BlobId.of(ciphertext).equals(id)
                    && Sealing.open(salt, ciphertext) instanceof Sealing.Opened.Plaintext plaintext) {
                return plaintext.bytes();
            }
            throw new IllegalStateException("the reveal does not match its commitment");
        }
    }

    private record Shown(List<Integer> places, Sealed run) {}

    /** One training, and what its solver shows for each sample. */
    private static final class Work {
        private final Trainer trainer;
        private final TrainingPlan plan;
        private final GreyImages data;
        private final int samples;
        private final int segments;
        private final Parameters base;
        private final Sealed shared;
        private final TrainingReplay.Claim claim;
        private final List<Shown> shown = new ArrayList<>();

        /** @param samples a divisor of the number of segments */
        Work(Trainer trainer, TrainingPlan plan, GreyImages data, int samples) {
            this.trainer = trainer;
            this.plan = plan;
            this.data = data;
            this.samples = samples;
            this.segments = Recipes.toProject(plan).segments();
            this.base = Parameters.of(trainer.initial(plan.model(), 1));
            this.shared = Sealed.of(data.toBytes());
            OpenedTrace run = await(OpenedTrace.of(
                    TrainingPoint.start(base.toArray()),
                    segments,
                    IntStream.range(0, segments).boxed().toList(),
                    point -> trainer.advance(plan, point, data),
                    ForkJoinPool.commonPool()));
            Hash any = Hash.digest("bench");
            var task = new ProcessId(Kind.TASK, any);
            var update = new Update(
                    new Identity(any),
                    new BlobId(any),
                    Parameters.of(run.last().parameters()).id(),
                    any);
            this.claim = new TrainingReplay.Claim(
                    task,
                    update,
                    Commitments.update(
                            task,
                            update.solver(),
                            update.ciphertext(),
                            update.plaintext(),
                            update.salt(),
                            run.trace().root()));
            int apart = segments / samples;
            for (int first = 0; first < apart; first++) {
                List<Integer> places = IntStream.iterate(first, place -> place + apart)
                        .limit(samples)
                        .boxed()
                        .toList();
                shown.add(new Shown(places, Sealed.of(run.only(places).toBytes(base.count()))));
            }
        }

        /** Trains and checks in turn, so that whatever else the machine does weighs on both alike. */
        void measure(String name, int seconds, SortedMap<String, Object> figures) {
            shown.forEach(this::check);
            long end = System.nanoTime() + Duration.ofSeconds(seconds).toNanos() / 2;
            double training = 0;
            double checking = 0;
            int turns = 0;
            do {
                training += cpuMillis(() ->
                        await(trainer.train(plan, base.toArray(), data)).trace().root());
                checking += cpuMillis(() -> shown.forEach(this::check)) / shown.size();
                turns++;
            } while (System.nanoTime() - end < 0);
            figures.put(name + "Segments", segments);
            figures.put(name + "Samples", samples);
            figures.put(name + "SampledPercent", 100.0 * samples / segments);
            figures.put(name + "TrainingCpuMillis", training / turns);
            figures.put(name + "CheckCpuMillis", checking / turns);
            figures.put(name + "CheckPercent", 100 * checking / training);
            double witness = witnessMillis();
            figures.put(name + "WitnessCpuMicros", 1_000 * witness);
            figures.put(name + "WitnessPercent", 100 * witness / (checking / turns));
        }

        /** What forced errors add to one check: the digest of the losses, the test of all seats' checks, and one's own witness. */
        private double witnessMillis() {
            List<float[]> losses = Collections.nCopies(
                    samples,
                    await(trainer.segment(plan, TrainingPoint.start(base.toArray()), data))
                            .losses());
            List<Identity> seats = IntStream.range(0, SEATS)
                    .mapToObj(seat -> new Identity(Hash.digest("seat " + seat)))
                    .toList();
            ReplayChecks checks = ReplayChecks.of(shared.salt(), LossDigest.of(losses), seats);
            return cpuMillis(() -> {
                        for (int i = 0; i < WITNESS_REPEATS; i++) {
                            Hash digest = LossDigest.of(losses);
                            List<Hash> witnesses = checks.witnesses(digest);
                            if (!checks.areOpenedBy(witnesses)
                                    || !witnesses.contains(checks.witness(digest, seats.get(0)))) {
                                throw new IllegalStateException("honest witnesses do not fit their checks");
                            }
                        }
                    })
                    / WITNESS_REPEATS;
        }

        private void check(Shown sample) {
            GreyImages read = GreyImages.parse(shared.open());
            TrainingReplay.Result found = await(TrainingReplay.ofSample(
                    claim, plan, base, read, sample.places(), sample.run().open(), trainer, ForkJoinPool.commonPool()));
            if (!read.root().equals(data.root()) || found.finding() != TrainingReplay.Finding.STANDS) {
                throw new IllegalStateException("honest training failed verification: " + found.finding());
            }
        }
    }
}
