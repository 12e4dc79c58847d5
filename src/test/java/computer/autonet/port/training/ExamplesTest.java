package computer.autonet.port.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import computer.autonet.port.training.TrainingException.Reason;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** TRAIN-03: the one form of labelled images. */
class ExamplesTest {
    private static GreyImages sample() {
        return GreyImages.of(4, 5, 3, 16, new byte[] {2, 0}, pixels(40, 16));
    }

    private static byte[] pixels(int count, int most) {
        var random = new SplittableRandom(1);
        byte[] pixels = new byte[count];
        for (int i = 0; i < count; i++) {
            pixels[i] = (byte) random.nextInt(most + 1);
        }
        return pixels;
    }

    @Test
    void theFormIsFixed() {
        GreyImages tiny = GreyImages.of(1, 2, 2, 255, new byte[] {1}, new byte[] {0, (byte) 255});

        assertThat(HexFormat.of().formatHex(tiny.toBytes())).isEqualTo("414558310000000100010002" + "0002ff0100ff");
        float[] image = new float[3];
        tiny.copyImage(0, image, 1);
        assertThat(image).containsExactly(0, 0, 1);
    }

    @Test
    void whatWasWrittenIsRead() {
        GreyImages read = GreyImages.parse(sample().toBytes());

        assertThat(read).isEqualTo(sample());
        assertThat(read.id()).isEqualTo(sample().id());
        assertThat(read.label(0)).isEqualTo(2);
    }

    /** Whatever single byte is changed, parsing gives either a typed refusal or another value with another form. */
    @Test
    void noDamagedFormPassesForTheOriginal() {
        byte[] good = sample().toBytes();
        for (int at = 0; at < good.length; at++) {
            for (int change = 1; change < 256; change <<= 1) {
                byte[] bad = good.clone();
                bad[at] ^= (byte) change;
                try {
                    assertThat(GreyImages.parse(bad).toBytes()).isEqualTo(bad);
                } catch (TrainingException e) {
                    assertThat(e.reason()).isEqualTo(Reason.EXAMPLES_MALFORMED);
                }
            }
        }
    }

    @Test
    void everyCutAndEveryExtensionIsRefused() {
        byte[] good = sample().toBytes();
        for (int size = 0; size < good.length; size++) {
            byte[] cut = Arrays.copyOf(good, size);
            assertThat(catchThrowableOfType(TrainingException.class, () -> GreyImages.parse(cut))
                            .reason())
                    .isEqualTo(Reason.EXAMPLES_MALFORMED);
        }
        assertThatThrownBy(() -> GreyImages.parse(Arrays.copyOf(good, good.length + 1)))
                .hasMessageContaining("promises");
    }

    @Test
    void labelsAndPixelsOutOfRangeAreRefused() {
        assertThatThrownBy(() -> GreyImages.of(4, 5, 3, 16, new byte[] {3, 0}, pixels(40, 16)))
                .hasMessageContaining("label 3");
        assertThatThrownBy(() -> GreyImages.of(4, 5, 3, 1, new byte[] {2, 0}, pixels(40, 16)))
                .hasMessageContaining("brighter");
        assertThatThrownBy(() -> GreyImages.of(4, 5, 3, 16, new byte[0], new byte[0]))
                .hasMessageContaining("0 examples");
    }

    @Test
    void aHugeHeaderIsRefusedBeforeMemoryIsTaken() {
        byte[] bytes = sample().toBytes();
        bytes[4] = 0x7F;
        assertThatThrownBy(() -> GreyImages.parse(bytes)).isInstanceOf(TrainingException.class);
    }

    @Test
    void aSetHasAtMost64MiB() {
        assertThat(GreyImages.most(8, 8)).isEqualTo(65_536);
        int most = GreyImages.most(64, 64);
        assertThat(GreyImages.size(most, 64, 64)).isLessThanOrEqualTo(64 << 20);
        assertThat(GreyImages.size(most + 1, 64, 64)).isGreaterThan(64 << 20);
        assertThatThrownBy(() -> GreyImages.of(64, 64, 1, 1, new byte[most + 1], new byte[0]))
                .hasMessageContaining("out of range");
    }

    @Test
    void aUnionKeepsTheOrderAndRefusesAMixture() {
        GreyImages both = GreyImages.union(List.of(sample(), sample().select(new int[] {1})));

        assertThat(both.count()).isEqualTo(3);
        assertThat(List.of(both.label(0), both.label(1), both.label(2))).containsExactly(2, 0, 0);
        GreyImages other = GreyImages.of(4, 4, 3, 16, new byte[] {0}, new byte[16]);
        assertThatThrownBy(() -> GreyImages.union(List.of(sample(), other))).hasMessageContaining("do not mix");
    }

    /** TRAIN-11: over random sets, their orders and repetitions; another image or label is another set. */
    @Test
    void train11TheRootIsThatOfTheSetWhateverItsOrder() {
        for (long seed = 1; seed <= 50; seed++) {
            var random = new SplittableRandom(seed);
            int count = random.nextInt(2, 20);
            byte[] labels = new byte[count];
            byte[] pixels = new byte[count * 4];
            for (int i = 0; i < count; i++) {
                labels[i] = (byte) random.nextInt(3);
                pixels[4 * i] = (byte) i;
                pixels[4 * i + 1] = (byte) random.nextInt(17);
            }
            GreyImages set = GreyImages.of(2, 2, 3, 32, labels, pixels);
            int[] mixed = random.ints(3L * count, 0, count).toArray();
            for (int i = 0; i < count; i++) {
                mixed[i] = count - 1 - i;
            }
            GreyImages same = set.select(mixed);
            labels[0] = (byte) ((labels[0] + 1) % 3);
            GreyImages other = GreyImages.of(2, 2, 3, 32, labels, pixels);

            assertThat(same.root()).as("seed %d", seed).isEqualTo(set.root());
            assertThat(same.canonical()).as("seed %d", seed).isEqualTo(set.canonical());
            assertThat(set.canonical().count()).as("seed %d", seed).isEqualTo(count);
            assertThat(other.root()).as("seed %d", seed).isNotEqualTo(set.root());
        }
    }
}
