package computer.autonet.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CommitteeSecurityTest {
    private static final int[] SEATS = {3, 5, 7, 11};

    @Test
    void itIsWhatDrawsMeasured() throws Exception {
        var row = Pattern.compile(
                "^\\| (\\d+) \\| ([\\d.]+)% \\| ([\\d.]+)% \\| ([\\d.]+)% \\| ([\\d.]+)% \\|$", Pattern.MULTILINE);
        var rows = row.matcher(Files.readString(Path.of("docs/spec/draw.md")))
                .results()
                .toList();
        assertThat(rows).hasSize(4).allSatisfy(measured -> {
            for (int size = 0; size < SEATS.length; size++) {
                // Three standard errors of 10,000 draws.
                assertThat(100 * CommitteeSecurity.alone(SEATS[size], Integer.parseInt(measured.group(1))))
                        .isCloseTo(Double.parseDouble(measured.group(2 + size)), within(1.3));
            }
        });
    }

    @Test
    void itTellsPeople() {
        assertThat(CommitteeSecurity.of(3))
                .isEqualTo(
                        "3 seats; a party with a third of all stake, on 9 identities, would decide 25% of rounds alone");
    }
}
