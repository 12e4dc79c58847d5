package computer.autonet.protocol.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/** LEARN-09. */
class OuterMomentumTest {
    @Test
    void theStartsAreTheIteratesOfNesterovSgdWithAVelocity() {
        Parameters previous = Parameters.of(5);
        Parameters start = previous;
        double expected = 5;
        double velocity = 0;
        for (int round = 0; round < 20; round++) {
            Parameters published = Parameters.of(0.9f * start.at(0));
            start = OuterMomentum.start(published, previous, 800_000);
            previous = published;

            double gradient = 0.1 * expected;
            velocity = 0.8 * velocity + gradient;
            expected -= gradient + 0.8 * velocity;
            assertThat((double) start.at(0)).isCloseTo(expected, within(1e-5));
        }
    }

    @Test
    void withoutMomentumOrMovementTheBaseKeepsItsBits() {
        Parameters base = Parameters.of(-0f, 2);

        assertThat(OuterMomentum.start(base, Parameters.of(-1, 1), 0)).isEqualTo(base);
        assertThat(OuterMomentum.start(base, base, 500_000)).isEqualTo(base);
    }

    @Test
    void momentumNeverLeadsToAStartThatCannotBeTrained() {
        Parameters base = Parameters.of(9_000, 2);

        assertThat(OuterMomentum.start(base, Parameters.of(8_000, 1), 500_000)).isEqualTo(Parameters.of(9_500, 2.5f));
        assertThat(OuterMomentum.start(base, Parameters.of(0, 1), 500_000)).isEqualTo(base);
    }
}
