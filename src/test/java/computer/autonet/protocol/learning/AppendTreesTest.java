package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AppendTreesTest {
    private static final TreeEnsemble.Shape SHAPE = new TreeEnsemble.Shape(2, 3, 5, 4);
    private static final Parameters BASE = model(1, 2);
    private static final UpdateFormat FORMAT = new TreeUpdates(SHAPE, 2);

    private static Parameters model(int... leaves) {
        return model(SHAPE, leaves);
    }

    /** One tree for each leaf value. */
    private static Parameters model(TreeEnsemble.Shape shape, int... leaves) {
        List<Tree> trees = IntStream.of(leaves)
                .mapToObj(leaf -> new Tree.Builder(3)
                        .split(0, 4, 0.5f, true)
                        .split(1, 2, 3, false)
                        .build(leaf, -leaf, 0))
                .toList();
        return Parameters.of(new TreeEnsemble(shape, trees).toArray());
    }

    private static Parameters append(Parameters... updates) {
        List<Identity> slots = IntStream.range(0, updates.length)
                .mapToObj(slot -> new Identity(Hash.digest("solver " + slot)))
                .toList();
        return Aggregation.APPEND.rule(Law.WHOLE).aggregate(BASE, slots, solver -> updates[slots.indexOf(solver)]);
    }

    @Test
    void learn12TreesFollowInSlotOrderWithLeavesDividedByTheActualCount() {
        Parameters first = model(1, 2, 6, 12);
        Parameters second = model(1, 2, 18, 24);

        assertThat(append()).isEqualTo(BASE);
        assertThat(append(first)).isEqualTo(first);
        assertThat(append(first, second)).isEqualTo(model(1, 2, 3, 6, 9, 12));
        assertThat(append(second, BASE, first)).isEqualTo(model(1, 2, 6, 8, 2, 4));
    }

    @Test
    void learn12UpdatesShareTheRemainingRoomEqually() {
        assertThat(append(model(1, 2, 6, 8, 50, 50), model(1, 2, 10, 12, 50, 50)))
                .isEqualTo(model(1, 2, 3, 4, 5, 6));
    }

    @Test
    void learn12AChangedPublishedTreeIsRefused() {
        assertThatThrownBy(() -> append(model(1, 3, 6, 8))).hasMessageContaining("trees of its base");
    }

    @Test
    void learn13AnUpdateHoldsOnlyItsNewTrees() {
        Parameters trained = model(1, 2, 3, 4, 5, 6);
        byte[] update = FORMAT.encodeUpdate(BASE, trained);

        assertThat(update)
                .isEqualTo(model(SHAPE.withCapacity(2), 3, 4, 5, 6).encode())
                .hasSize((int) FORMAT.updateSize(BASE.count()));
        assertThat(FORMAT.decodeUpdate(BASE, update)).isEqualTo(trained);
        assertThat(FORMAT.decodeUpdate(BASE, FORMAT.encodeUpdate(BASE, BASE))).isEqualTo(BASE);
    }

    @Test
    void learn13TooManyStepsPaddingAndAnotherShapeAreRefused() {
        for (Parameters update : List.of(
                model(SHAPE.withCapacity(3), 1, 2, 3, 4, 5, 6),
                model(SHAPE.withCapacity(2), 1, 2),
                model(new TreeEnsemble.Shape(2, 3, 6, 1), 1, 2),
                Parameters.of())) {
            assertThatThrownBy(() -> FORMAT.decodeUpdate(BASE, update.encode()))
                    .isInstanceOf(MalformedParameters.class);
        }
        assertThatThrownBy(() -> FORMAT.decodeUpdate(
                        model(new int[8]), model(SHAPE.withCapacity(1), 1, 2).encode()))
                .isInstanceOf(MalformedParameters.class);
    }

    @Test
    void learn13AnUpdateWithAnyBitFlippedIsRefusedOrGivesAUsableModel() {
        byte[] honest = FORMAT.encodeUpdate(BASE, model(1, 2, 3, 4));
        int accepted = 0;
        for (int bit = 0; bit < Byte.SIZE * honest.length; bit++) {
            byte[] update = honest.clone();
            update[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            Parameters decoded;
            try {
                decoded = FORMAT.decodeUpdate(BASE, update);
            } catch (MalformedParameters refused) {
                continue;
            }
            accepted++;
            assertThat(FORMAT.encodeUpdate(BASE, decoded)).isEqualTo(update);
            assertThat(append(decoded, decoded, decoded))
                    .matches(FORMAT::acceptsStart)
                    .matches(Parameters::isTrainable);
        }
        assertThat(accepted).isStrictlyBetween(0, Byte.SIZE * honest.length / 2);
    }
}
