package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.service.settings.Settings;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncedRetentionTest {
    @ParameterizedTest
    @CsvSource({"0, 0, 0", "0, 30, 30", "1, 30, 30", "30, 1, 30"})
    void retain08AGatewayAnnouncesTheLongestTimeOfAnyMember(int ownDays, int otherDays, int announcedDays) {
        var other = Settings.load(
                ConfigFactory.parseString("autonet.blobs.retention = " + otherDays + "d"), Map.of(), Map.of());
        assertThat(ClusterView.longestRetention(
                        Duration.ofDays(ownDays), Set.copyOf(other.getStringList("pekko.cluster.roles"))))
                .hasDays(announcedDays);
    }
}
