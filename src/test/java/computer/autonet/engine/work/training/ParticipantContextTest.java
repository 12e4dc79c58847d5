package computer.autonet.engine.work.training;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Update;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParticipantContextTest {
    private static ParticipantContext seat(Town town, NetworkClient client) {
        return seat(town, client, new Town.Folder());
    }

    static ParticipantContext seat(Town town, NetworkClient client, WorkStore store) {
        return new ParticipantContext(
                Town.key(13),
                Role.COORDINATOR,
                town.project,
                client,
                town.trainer,
                store,
                new SharedResults(),
                new MissingBlobBudget(),
                town.executor,
                WorkListener.NONE,
                () -> true,
                receipt -> {});
    }

    /** Attack: ten solvers reveal what they never uploaded, so that seats wait beyond their deadline and are charged. */
    @Test
    void work09ASeatWaitsForTenMissingBlobsLittleLongerThanForOne() {
        try (var town = new Town(1, 2, 3)) {
            Timer clock = town.network.clock;
            long start = clock.millis();
            var seat = seat(town, town.client);
            IntConsumer misses = number -> assertThat(
                            clock.await(seat.fetch(new BlobId(Hash.digest("missing " + number)), 1, Optional::of)
                                    .toCompletableFuture()))
                    .isEmpty();
            IntStream.range(0, 10).forEach(misses);
            assertThat(clock.millis() - start).isEqualTo(6_200 + 9 * 200);
            town.network.pass(start + 100_000 - clock.millis());
            misses.accept(10);
            assertThat(clock.millis() - start).as("later it is patient again").isEqualTo(106_200);
        }
    }

    /** Attack: a solver reveals its update of one project in another, so that seats which serve both fail and are silent. */
    @Test
    void work09AnUpdateThatWasReadForOneModelIsUnreadableForAnother() {
        try (var town = new Town(1, 2, 3)) {
            SigningKey solver = Town.key(3);
            byte[] plaintext = Parameters.of(new float[] {1, 2, 3}).encode();
            Salt salt = solver.salt(town.project, 1, "update/1");
            BlobId stored = Town.get(town.client.putBlob(solver, Sealing.seal(salt, plaintext)));
            var update = new Update(solver.identity(), stored, BlobId.of(plaintext), Hash.of(salt.toArray()));
            ParticipantContext seat = seat(town, town.client);
            assertThat(town.network.result(seat.update(update, 3))).isPresent();
            assertThat(town.network.result(seat.update(update, 4))).isEmpty();
        }
    }
}
