package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.COORDINATORS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.task.DataShare;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** A blob of key shares is public, so a stranger can name it in a project of its own. */
class CopiedKeySharesTest {
    private static final int FORGER = 1;

    /** The solver logs one share, and the seats vote as if it had logged another. */
    private record Substitution(DataShare logged, DataShare used) implements Duties {
        @Override
        public Duty solver(ParticipantContext participant, Examples data) {
            return new SolverDuty(participant, data) {
                @Override
                protected CompletionStage<Void> share(ProcessId task, TaskState.Sharing state) {
                    return Duty.done(context.submit(task, new TaskCommand.ShareData(logged)));
                }
            };
        }

        @Override
        public Duty coordinator(ParticipantContext participant) {
            return new CoordinatorDuty(participant) {
                @Override
                protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
                    return super.vote(
                            task,
                            new TaskState.Evidence(
                                    evidence.terms(),
                                    evidence.commitments(),
                                    evidence.truths(),
                                    evidence.solutions(),
                                    evidence.keys(),
                                    Tables.with(evidence.data(), identity(FORGER), used),
                                    evidence.beacon(),
                                    List.of(),
                                    List.of()));
                }
            };
        }
    }

    private static BlobId store(OwnerDataWorkshop workshop, byte[] blob) {
        return workshop.await(workshop.client().putBlob(key(FORGER), blob));
    }

    private static BlobId share(OwnerDataWorkshop workshop, Salt secret, List<Integer> holders) {
        holders.forEach(workshop::registerEncryptionKey);
        List<Bytes> keys = holders.stream()
                .sorted(Comparator.comparing(OwnerDataWorkshop::identity))
                .map(holder -> DerivedKeys.encryption(key(holder), workshop.world.account(identity(holder)), 0)
                        .publicKey())
                .toList();
        return store(workshop, SaltShares.of(secret, keys));
    }

    private static Salt secret(String name) {
        return Salt.of(Hash.digest(name).toArray());
    }

    @Test
    void owned26MembersDoNotStakeInAStrangersCopyOfTheTerms() {
        var workshop = new OwnerDataWorkshop(1);
        workshop.members = WORKERS;
        WORKERS.forEach(workshop::registerEncryptionKey);
        workshop.start();
        int stranger = OUTSIDERS.get(0);
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(identity(stranger), workshop.state().terms()), Amount.ofTokens(60), Asset.ATN);
        ProcessId copy = workshop.await(
                        workshop.client().submit(key(stranger), workshop.world.account(identity(stranger)), create))
                .created()
                .get(0);
        workshop.until(
                () -> workshop.world.read(copy, ProjectState.Founded.class).isPresent());

        workshop.machine(1).employ(engine -> engine.solver(key(1), copy, Stake.USUAL, Duties.OWED));
        workshop.machine(4).employ(engine -> engine.coordinator(key(4), copy, Stake.USUAL, Duties.OWED));
        workshop.until(() -> workshop.state().models().size() == 1);
        workshop.pass(10_000);

        assertThat(workshop.world
                        .read(copy, ProjectState.Founded.class)
                        .orElseThrow()
                        .roster())
                .isEmpty();
        assertThat(workshop.troubles()).anyMatch(trouble -> trouble.contains("the projects of another owner"));
        assertThat(workshop.attempt(0).accepted()).hasSize(3);
    }

    @Test
    void chal03AChallengerDoesNotPublishAKeyThatWasSharedWithItElsewhere() {
        var court = new ChallengeCourt(1);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.solverData = true;
        workshop.safeguards = new Safeguards(
                false,
                Aggregation.FEDAVG,
                Optional.of(new ChallengeTerms(court.court, ChallengeCourt.WINDOW_MILLIS, false)),
                List.of());
        BlobId data = store(
                workshop, Sealing.seal(secret("own"), workshop.shards.get(0).toBytes()));
        var substitution = new Substitution(
                new DataShare(data, share(workshop, secret("another project's"), List.of(CHALLENGER))),
                new DataShare(data, share(workshop, secret("own"), COORDINATORS)));
        court.cheat(substitution, FORGER, 4, 5, 6);
        workshop.start();
        ContestedWork update = court.update(1, FORGER);
        assertThat(workshop.attempt(0).accepted()).contains(identity(FORGER));

        // Missing data is a reason to challenge, with any key.
        workshop.blobs.remove(data.hash());

        assertThatThrownBy(() -> court.auditor(CHALLENGER).findFault(update)).hasMessageContaining("DATA_ENCRYPTED");
    }
}
