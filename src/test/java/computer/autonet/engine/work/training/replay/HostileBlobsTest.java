package computer.autonet.engine.work.training.replay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.evaluation.ExampleDeduplicator;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.learning.MalformedParameters;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.testkit.Mutations;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * WORK-09: solvers and proposers choose the bytes that a seat reads. Whatever they are, the seat comes to a finding: an exception that
 * it does not expect would keep it from voting, and it would be charged as silent.
 */
class HostileBlobsTest {
    private static final int TRIES = 3_000;

    private final SoftmaxTrainer trainer = new SoftmaxTrainer(Runnable::run);
    private final float[] base = trainer.initial(Town.MODEL, 0);

    @Test
    void work09ChangedImagesAreRefusedOrHaveOneFormAndARoot() {
        List<Examples> read = Mutations.of(Town.stripes(1, 12).toBytes(), TRIES)
                .flatMap(bytes -> ParticipantContext.examples(bytes).stream()
                        .peek(images -> assertThat(images.toBytes()).isEqualTo(bytes)))
                .toList();
        assertThat(read).hasSizeBetween(TRIES / 10, TRIES - TRIES / 10).allSatisfy(images -> {
            assertThat(images.canonical().root()).isEqualTo(images.root());
            assertThat(new ExampleDeduplicator().add(Town.key(3).identity(), images))
                    .isTrue();
        });
    }

    @Test
    void work09ChangedParametersAreRefusedOrAreFiniteAndHaveOneForm() {
        List<Parameters> read = Mutations.of(Parameters.of(base).encode(), TRIES)
                .flatMap(HostileBlobsTest::parameters)
                .toList();
        assertThat(read).hasSizeBetween(TRIES / 10, TRIES - TRIES / 10).allSatisfy(model -> {
            for (float parameter : model.toArray()) {
                assertThat(parameter).isFinite();
            }
        });
    }

    private static Stream<Parameters> parameters(byte[] bytes) {
        try {
            Parameters read = Parameters.decode(bytes);
            assertThat(read.encode()).isEqualTo(bytes);
            return Stream.of(read);
        } catch (MalformedParameters refused) {
            return Stream.empty();
        }
    }

    @Test
    void train12NoChangedRunAgreesWithTheTraceThatWasCommittedTo() {
        var plan = new TrainingPlan(Town.MODEL, 7, 24, 8, 500_000, 6);
        Examples data = Town.stripes(1, 40);
        List<Integer> places = List.of(0, 2);
        OpenedTrace run = Town.get(OpenedTrace.of(
                TrainingPoint.start(base), 4, places, point -> trainer.advance(plan, point, data), Runnable::run));
        byte[] shown = run.toBytes(base.length);
        assertThat(Stream.concat(Stream.of(shown), Mutations.of(shown, TRIES))
                        .filter(bytes -> OpenedTrace.parse(bytes, 4, places, base.length)
                                .filter(read -> read.agrees(base, plan.steps(), plan.segmentSteps()))
                                .filter(read ->
                                        read.trace().root().equals(run.trace().root()))
                                .isPresent()))
                .containsExactly(shown);
    }

    @Test
    void key07NoSeatOpensChangedSharesWhoseverShareIsChanged() {
        List<HybridKey> seats = Stream.of("a", "b")
                .map(name -> HybridKey.ofSeed(Hash.digest(name).toArray()))
                .toList();
        List<Bytes> keys = seats.stream().map(HybridKey::publicKey).toList();
        Salt salt = Salt.of(Hash.digest("salt").toArray());
        byte[] shares = SaltShares.of(salt, keys);
        List<Hash> holders = SaltShares.holders(shares);
        assertThat(SaltShares.open(seats.get(0), holders, shares)).isPresent();
        assertThat(Mutations.of(shares, TRIES / 10).map(bytes -> SaltShares.open(seats.get(0), holders, bytes)))
                .allMatch(Optional::isEmpty);
    }
}
