package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ChallengeCourt.CHALLENGER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.AGGREGATOR;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OUTSIDERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.OWNER;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.WORKERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ContestedWork;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.TaskEvent;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.testkit.Collusion;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Confidential projects with the real engines on virtual time. */
class ConfidentialProjectTest {
    /** Begins every encoded model and uncompressed update. */
    private static final String PARAMETERS_MAGIC = "ATNP";

    @TempDir
    Path folder;

    /** Encrypts its update under the revealed salt alone, as in a project that is not confidential. */
    private static final class PublicSalt implements Duties {
        @Override
        public Duty solver(ParticipantContext participant) {
            return new SolverDuty(participant, Optional.empty()) {
                @Override
                protected CompletionStage<Salt> updateKey(TaskTerms terms) {
                    return CompletableFuture.completedFuture(salt(terms));
                }
            };
        }
    }

    private static <W extends OwnerDataWorkshop> W confidential(W workshop, List<Integer> others) {
        workshop.members =
                Stream.concat(workshop.workers.stream(), others.stream()).toList();
        workshop.members.forEach(workshop::registerEncryptionKey);
        workshop.confidential = true;
        return workshop;
    }

    /** Three slots, outer momentum, eight-bit updates and checkers. */
    private static CheckedWorkshop checked(int rounds) {
        var workshop = new CheckedWorkshop(1, 4);
        workshop.slots = 3;
        workshop.rounds = rounds;
        return confidential(workshop, List.of());
    }

    private static ChallengeCourt court() {
        var court = new ChallengeCourt(1);
        confidential(
                court.workshop,
                Stream.concat(OUTSIDERS.stream(), Stream.of(CHALLENGER)).toList());
        return court;
    }

    private static byte[] blob(OwnerDataWorkshop workshop, BlobId id) {
        return Objects.requireNonNull(workshop.blobs.get(id.hash()));
    }

    private static List<BlobId> decryptedModels(OwnerDataWorkshop workshop) {
        BlobCipher cipher = workshop.ciphers(workshop.data(), OWNER).models();
        return workshop.state().models().stream()
                .map(id -> BlobId.of(cipher.decryptOrThrow(blob(workshop, id))))
                .toList();
    }

    /** Counts the stored blobs that are parameters, and the updates that the salt in the log opens. */
    private static long readableByAnyone(OwnerDataWorkshop workshop) {
        long opened = workshop.state().summaries().stream()
                .flatMap(
                        round -> workshop.logged(round.task().orElseThrow(), TaskEvent.SolutionRevealed.class).stream())
                .map(TaskEvent.SolutionRevealed::update)
                .filter(update -> Sealing.open(Salt.of(update.salt().toArray()), blob(workshop, update.ciphertext()))
                        instanceof Sealing.Opened.Plaintext)
                .count();
        return opened
                + workshop.blobs.values().stream()
                        .filter(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains(PARAMETERS_MAGIC))
                        .count();
    }

    @Test
    void owned23TheModelsEqualThoseOfAPublicProjectAndOnlyMembersReadThem() {
        var open = new OwnerDataWorkshop(1);
        OwnerDataWorkshop closed = confidential(new OwnerDataWorkshop(1), List.of());
        for (OwnerDataWorkshop workshop : List.of(open, closed)) {
            workshop.rounds = 2;
            workshop.samples = 2;
            workshop.reproducible = true;
            workshop.start().finish().assertChargedOnly();
        }

        assertThat(decryptedModels(closed)).hasSize(2).isEqualTo(open.state().models());
        assertThat(readableByAnyone(open)).as("six updates and three models").isEqualTo(9);
        assertThat(readableByAnyone(closed)).isZero();
        assertThat(ChallengeCourt.verify(closed, folder.resolve("export")).problem())
                .isEmpty();
        assertThatThrownBy(() -> closed.ciphers(closed.data(), OUTSIDERS.get(0)))
                .hasMessageContaining("MODEL_CONFIDENTIAL");
    }

    @Test
    void owned23WorkersGoOnAfterARestartWithoutTheOwnersBlobs() {
        OwnerDataWorkshop workshop = confidential(new OwnerDataWorkshop(1), List.of());
        workshop.rounds = 2;
        workshop.start().untilTaskIs(TaskState.Committing.class);
        workshop.until(() -> workshop.state().roster().size() == WORKERS.size());
        Map<Hash, byte[]> uploaded = new HashMap<>(workshop.blobs);

        workshop.withhold();
        workshop.machines.forEach(machine -> machine.crash(1_000));
        workshop.until(() -> workshop.state().models().size() == 2);

        workshop.blobs.putAll(uploaded);
        workshop.finish().assertChargedOnly();
        assertThat(workshop.state().summaries())
                .allMatch(round -> round.accepted().size() == 3);
    }

    @Test
    void owned23ACheckerConvictsAForger() {
        CheckedWorkshop workshop = checked(2);
        // With fewer slots than solvers, the forger may never be drawn.
        workshop.slots = 4;
        workshop.duties.put(1, ShardCheat.FORGED_SEGMENT);
        workshop.solverStake = least -> least;
        workshop.start();

        workshop.complete().assertChargedOnly(1);

        assertThat(workshop.rulings())
                .isNotEmpty()
                .allMatch(ruling -> ruling.forged() && ruling.solver().equals(identity(1)));
        assertThat(workshop.state().nonFinal().withdrawn()).isNotEmpty();
        assertThat(workshop.profit(1)).isNegative();
        assertThat(readableByAnyone(workshop)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"full replay", "samples", "checkers"})
    void owned23AWronglyEncryptedUpdateIsUnpaidAndCostsNobodyElse(String verification) {
        OwnerDataWorkshop workshop =
                verification.equals("checkers") ? checked(1) : confidential(new OwnerDataWorkshop(1), List.of());
        workshop.workers = WORKERS;
        workshop.samples = verification.equals("samples") ? 2 : 0;
        workshop.duties.put(1, new PublicSalt());

        workshop.start().finish();

        assertThat(workshop.attempt(0).accepted()).containsExactlyInAnyOrder(identity(2), identity(3));
        assertThat(workshop.attempt(0).wrong()).isEmpty();
        assertThat(workshop.logged(workshop.project(), ProjectEvent.RoundSettled.class).stream()
                        .flatMap(settled -> settled.earnings().stream())
                        .filter(earning -> earning.member().identity().equals(identity(1)))
                        .count())
                .as("at most the pay for checking others")
                .isLessThanOrEqualTo(verification.equals("checkers") ? 1 : 0);
        workshop.assertChargedOnly(1);
        assertThat(List.of(2, 3)).map(workshop::profit).allMatch(pay -> pay > Math.max(0, workshop.profit(1)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void owned24MembersConvictAForgerWhomTheCommitteeCovers(int samples) {
        ChallengeCourt court = court();
        court.workshop.samples = samples;
        court.cheat(new Collusion(1, segment -> true), 1, 4, 5).start();
        assertThat(court.auditor(OWNER).findFault(court.update(1, 2))).isEmpty();

        court.expose(CHALLENGER, court.update(1, 1));
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        court.workshop.assertChargedOnly(1, 4, 5);
        assertThat(readableByAnyone(court.workshop)).isZero();
        assertThat(court.verify(folder.resolve("export")).problem()).isEmpty();
    }

    @Test
    void owned24ATrueAverageStandsAlsoIfAnUpdateWasLostAndAFalseOneIsConvicted() {
        ChallengeCourt court = court();
        court.workshop.rounds = 2;
        court.cheat(new FalseAverage(2), 4, 5, AGGREGATOR).start();
        BlobId lost = Tables.at(court.evidence(1).solutions(), identity(1)).ciphertext();
        court.workshop.blobs.remove(lost.hash());

        assertThat(court.auditor(CHALLENGER).findFault(ContestedWork.average(court.published(1))))
                .isEmpty();
        assertThat(court.workshop.blobs).containsKey(lost.hash());
        court.expose(CHALLENGER, ContestedWork.average(court.published(2)));
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        court.workshop.assertChargedOnly(4, 5, AGGREGATOR);
    }

    @Test
    void owned24TheOptimiserStateThatAChallengerShowsIsEncrypted() {
        ChallengeCourt court = court();
        court.workshop.samples = 1;
        court.cheat(new Collusion(1, segment -> segment == 8), 1).start();

        ProjectCommand.ChallengeWork challenge =
                court.auditor(CHALLENGER).findFault(court.update(1, 1)).orElseThrow();
        court.file(CHALLENGER, challenge);
        court.finish();

        assertThat(challenge.dataKey()).isEmpty();
        int parameters = court.jurorsTrainer.parameterCount(court.workshop.model);
        assertThat(blob(court.workshop, challenge.point().orElseThrow()))
                .hasSize(TrainingPoint.size(parameters) + Sealing.OVERHEAD);
        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.FALSE);
        court.workshop.assertChargedOnly(1);
    }

    @Test
    void owned24JurorsWhoAreNoMembersConvictNobody() {
        var court = new ChallengeCourt(1);
        confidential(court.workshop, List.of());
        court.start();
        ContestedWork average = ContestedWork.average(court.published(1));
        assertThatThrownBy(() -> court.auditor(CHALLENGER).findFault(average))
                .hasMessageStartingWith("MODEL_CONFIDENTIAL");

        court.file(CHALLENGER, new ProjectCommand.ChallengeWork(average));
        court.finish();

        assertThat(court.verdicts()).containsExactly(ChallengeOutcome.UNDECIDED);
        court.workshop.assertChargedOnly();
    }

    @Test
    void owned22TheKeyOpensForNoOtherOwnerAndInNoOtherKindOfProject() {
        OwnerDataWorkshop workshop = confidential(new OwnerDataWorkshop(1), List.of());
        workshop.workers = List.of();
        byte[] shares = blob(workshop, workshop.start().data().keys().orElseThrow());
        Function<Optional<Identity>, Boolean> opens =
                owner -> workshop.await(ProjectCiphers.open(workshop.client(), key(1), shares, owner, Runnable::run))
                        .isPresent();

        assertThat(opens.apply(Optional.of(identity(OWNER)))).isTrue();
        assertThat(opens.apply(Optional.of(identity(OUTSIDERS.get(0))))).isFalse();
        assertThat(opens.apply(Optional.empty())).isFalse();
    }

    @Test
    void owned21EarlierRulesSayHowToEnactIt() {
        OwnerDataWorkshop workshop = confidential(new OwnerDataWorkshop(1), List.of());
        workshop.workers = List.of();
        ProjectTerms terms = workshop.start().state().terms();
        Law law = workshop.world.genesis.law();

        assertThat(terms.unfit(law)).isEmpty();
        assertThat(terms.unfit(law.with(Parameter.RULES_VERSION, 2))
                        .orElseThrow()
                        .toString())
                .contains("a confidential project needs version 3", "rules-version=3");
    }
}
