package computer.autonet.ml.data.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class DecimalShortcutTest {
    private static final List<String> PIECES = List.of("0", "000", "7", "25", "314", "9007199254740993", ".", ",", "e");

    @Test
    void plainDigitsGiveTheBitsOfTheGeneralParser() {
        for (int seed = 0; seed < 20_000; seed++) {
            var random = new SplittableRandom(seed);
            String cell = random.ints(1 + random.nextInt(5), 0, PIECES.size())
                    .mapToObj(PIECES::get)
                    .collect(Collectors.joining());
            for (DecimalMark mark : DecimalMark.values()) {
                // A plus or a typographic minus takes the general way.
                assertThat(List.of(mark.parseDouble(cell), mark.parseDouble("-" + cell)))
                        .as("%s with a %s", cell, mark)
                        .containsExactly(mark.parseDouble("+" + cell), mark.parseDouble("−" + cell));
            }
        }
    }
}
