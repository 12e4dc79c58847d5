package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Update;
import org.junit.jupiter.api.Test;

class ParticipantContextTest {
    /** Attack: a solver reveals its update of one project in another, so that seats which serve both fail and are silent. */
    @Test
    void work09AnUpdateThatWasReadForOneModelIsUnreadableForAnother() {
        try (var town = new Town(1, 2, 3)) {
            SigningKey solver = Town.key(3);
            byte[] plaintext = Parameters.of(new float[] {1, 2, 3}).encode();
            Salt salt = solver.salt(town.project, 1, "update/1");
            BlobId stored = Town.get(town.client.putBlob(solver, Sealing.seal(salt, plaintext)));
            var update = new Update(solver.identity(), stored, BlobId.of(plaintext), Hash.of(salt.toArray()));
            var seat = new ParticipantContext(
                    Town.key(13),
                    Role.COORDINATOR,
                    town.project,
                    town.client,
                    town.trainer,
                    new Town.Folder(),
                    new Outcomes(),
                    town.executor,
                    WorkListener.NONE,
                    () -> true,
                    receipt -> {});
            assertThat(Town.get(seat.update(update, 3))).isPresent();
            assertThat(Town.get(seat.update(update, 4))).isEmpty();
        }
    }
}
