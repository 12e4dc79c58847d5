package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.evaluation.AverageSelector;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Optimization;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.QuantizedDelta;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.task.DataAssignment;
import computer.autonet.protocol.task.DeferredVerification;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.protocol.task.Update;
import computer.autonet.testkit.Subprocess;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoundUpdatesTest {
    private static final int SOLVERS = 64;

    @TempDir
    Path folder;

    /** A round in which every solver reveals the same step from zero to one. */
    private record LargeRound(Town town, RoundUpdates reader, List<Update> updates) {
        static LargeRound of(Town town, Path folder, int parameters) {
            Parameters base = Parameters.of(new float[parameters]);
            float[] ones = new float[parameters];
            Arrays.fill(ones, 1);
            byte[] delta = QuantizedDelta.between(base, Parameters.of(ones)).encode();
            Salt salt = Town.key(3).salt(town.project, 1, "update/1");
            BlobId id = BlobId.of(delta);
            BlobId stored = Town.get(town.client.putBlob(Town.key(3), Sealing.seal(salt, delta)));
            List<Identity> solvers = IntStream.range(0, SOLVERS)
                    .mapToObj(i -> new Identity(Hash.digest("solver " + i)))
                    .toList();
            var scaling = new ScalingTerms(new Optimization(0, 0, true), true, Optional.empty());
            var terms = new TaskTerms(
                    town.project,
                    1,
                    1,
                    id.hash(),
                    Tables.empty(),
                    0,
                    TrainingPlan.standard(Town.MODEL, 1).toRecipe(),
                    id,
                    Optional.empty(),
                    solvers,
                    Tables.empty(),
                    0,
                    Law.WHOLE,
                    3,
                    PhaseTimes.each(1),
                    Law.FIRST,
                    Optional.of(new DataAssignment(
                            id.hash(),
                            id,
                            Optional.empty(),
                            Optional.of(scaling),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            0)),
                    Optional.empty());
            return new LargeRound(
                    town,
                    new RoundUpdates(
                            ParticipantContextTest.seat(town, town.client, new WorkFolder(folder)),
                            town.project,
                            new RoundStart(terms, base, base, BlobCipher.PLAIN)),
                    solvers.stream()
                            .map(solver -> new Update(solver, stored, id, Hash.of(salt.toArray())))
                            .toList());
        }

        float average(int count) {
            return town.network
                    .result(reader.average(updates.subList(0, count)))
                    .at(0);
        }
    }

    @Test
    void work29ALargeRoundIsKeptOnDiskAndALostFileIsFetchedAgain() {
        try (var town = new Town(1, 2, 3)) {
            LargeRound round = LargeRound.of(town, folder, 600_000);
            assertThat(round.average(2)).isOne();
            assertThat(folder.toFile().list()).hasSize(2);

            RoundUpdates.clear(round.reader().context(), SOLVERS);

            assertThat(folder).isEmptyDirectory();
            assertThatThrownBy(() -> round.average(3)).hasMessageContaining("tried again");
            assertThat(round.average(3)).isOne();
        }
    }

    @Tag("faults")
    @Test
    void work29SixtyFourUpdatesOfEightMillionParametersAreAveragedInAHeapSmallerThanTheirBytes() throws Exception {
        assertThat(Subprocess.output(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx400m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        RoundUpdatesTest.class.getName(),
                        folder.toString())))
                .contains("average 1.0");
    }

    public static void main(String[] arguments) {
        try (var town = new Town(1, 2, 3)) {
            System.out.println("average "
                    + LargeRound.of(town, Path.of(arguments[0]), 8_000_000).average(SOLVERS));
        }
    }

    @Test
    void owned15AHarmfulUpdateAmongSixtyFourCostsSevenValidationsAndItsGroup() {
        List<Identity> slots = IntStream.range(0, SOLVERS)
                .mapToObj(i -> new Identity(Hash.digest("solver " + i)))
                .toList();
        var validations = new AtomicInteger();
        var selector = new AverageSelector(Law.FIRST, solvers -> {
            validations.incrementAndGet();
            double[] losses = new double[100];
            Arrays.fill(losses, solvers.contains(slots.get(0)) ? 3 : 1);
            return CompletableFuture.completedFuture(new Trainer.Measured(losses, 0, new byte[100]));
        });
        int groups = AverageSelector.groups(
                new DeferredVerification(TrainingPlan.standard(Town.MODEL, 1).toRecipe()), SOLVERS);

        assertThat(Town.get(selector.select(slots, groups)).averaged()).isEqualTo(slots.subList(16, SOLVERS));
        assertThat(validations).hasValue(7);
    }
}
