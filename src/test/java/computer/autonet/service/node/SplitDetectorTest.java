package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SplitDetectorTest {
    private static SortedSet<String> nodes(String letters) {
        return letters.chars().mapToObj(Character::toString).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, Long> leases(String letters, long epoch) {
        return nodes(letters).stream().collect(Collectors.toMap(node -> node, node -> epoch));
    }

    private static SplitDetector.Finding lasting(SplitDetector detector, String members, Map<String, Long> leases) {
        for (int reading = 1; reading < SplitDetector.READINGS; reading++) {
            assertThat(detector.read(nodes(members), leases)).isEqualTo(SplitDetector.Finding.NONE);
        }
        return detector.read(nodes(members), leases);
    }

    @ParameterizedTest
    @CsvSource({"bcd, a", "a, b", "ad, bc"})
    void lease14OfTwoClustersExactlyOneGivesWay(String staying, String leaving) {
        Map<String, Long> all = leases(staying + leaving, 1);
        assertThat(lasting(new SplitDetector(), staying, all))
                .isEqualTo(new SplitDetector.Finding(List.copyOf(nodes(leaving)), false));
        assertThat(lasting(new SplitDetector(), leaving, all))
                .isEqualTo(new SplitDetector.Finding(List.copyOf(nodes(staying)), true));
    }

    @Test
    void lease14RemovedMembersAreNoStrangersUntilTheyStartAgain() {
        var detector = new SplitDetector();
        detector.read(nodes("abc"), leases("abc", 1));
        assertThat(lasting(detector, "c", leases("abc", 1))).isEqualTo(SplitDetector.Finding.NONE);
        assertThat(lasting(detector, "c", leases("abc", 2)).giveWay()).isTrue();
    }
}
