package computer.autonet.ml.data.dataset.split;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.data.ScratchFolder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ExternalSortTest {
    @Test
    void stringsWithCommonPrefixesComeInUnsignedOrderWhateverTheMemory() {
        for (int seed = 0; seed < 24; seed++) {
            var random = new SplittableRandom(seed);
            int prefix = List.of(0, 6, 300).get(seed % 3);
            List<byte[]> strings = new ArrayList<>();
            for (int count = 0; count < 400; count++) {
                byte[] string = new byte[prefix + (seed % 2 == 0 ? 10 : random.nextInt(12))];
                for (int i = prefix; i < string.length; i++) {
                    string[i] = (byte) -random.nextInt(2);
                }
                strings.add(string);
            }
            List<byte[]> sorted = new ArrayList<>();
            try (var scratch = ScratchFolder.create()) {
                var sort = new ExternalSort(scratch, 200L << (seed / 2));
                strings.forEach(sort::add);
                sort.drain(sorted::add);
            }
            strings.sort(Arrays::compareUnsigned);
            assertThat(sorted.toArray()).as("seed %d", seed).isEqualTo(strings.toArray());
        }
    }
}
