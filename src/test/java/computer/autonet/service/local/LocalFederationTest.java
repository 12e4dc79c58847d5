package computer.autonet.service.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.People;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class LocalFederationTest {
    private static final StudySettings SETTINGS = StudySettings.ofTable("test", "y", List.of(), Optional.empty());

    @TempDir
    Path folder;

    @Test
    @Tag("integration")
    @Tag("computing")
    void fiveMembersAddHalfAMillionValuesAndEachUploadsTwoVectors() throws Exception {
        int length = 500_000;
        try (var network = LocalFederation.open(folder, 5)) {
            Study study = network.study(SETTINGS, Duration.ofDays(1));
            List<long[]> totals = network.runAll(index -> {
                try (FederationMember member = network.member(index, study, FederationListener.NONE)) {
                    member.join(List.of("x"), Hash.digest("rows"));
                    long[] total = member.sum(
                            new SecureSums.Request(0, "adapter", length, false, true),
                            () -> LongStream.range(0, length)
                                    .map(i -> (i - 7) * (index + 1))
                                    .toArray());
                    assertThat(member.bytesSent()).isBetween(16L * length, 16L * length + 50_000);
                    return total;
                }
            });
            long[] expected = LongStream.range(0, length).map(i -> (i - 7) * 15).toArray();
            assertThat(totals).hasSize(5).allMatch(total -> Arrays.equals(total, expected));
        }
    }

    @Test
    void aUsedFolderWithoutARecordedRulesVersionKeepsVersion3() throws IOException {
        Files.createDirectory(folder.resolve("network"));

        assertThat(openedRulesVersion()).isEqualTo(3);
        assertThat(openedRulesVersion()).as("reopened").isEqualTo(3);
    }

    @Test
    void aNewFolderKeepsTheLatestRulesVersion() {
        assertThat(openedRulesVersion()).isEqualTo(RulesFeature.LATEST_VERSION);
        assertThat(openedRulesVersion()).as("reopened").isEqualTo(RulesFeature.LATEST_VERSION);
    }

    private int openedRulesVersion() {
        try (var network = LocalFederation.open(folder, 3)) {
            return Local.await(new NetworkClient(network.gateway()).law(), 60).rulesVersion();
        }
    }

    @Test
    void fed12AMemberOfANetworkWithEarlierRulesIsToldHowToUpgrade() {
        try (EmbeddedHost host = EmbeddedHost.open(folder, People.GENESIS)) {
            var study = new Study(SETTINGS, LocalFederation.identities(3), 1, false, Duration.ofMinutes(1));
            assertThatThrownBy(() -> FederationMember.open(
                            new NetworkClient(host.api()),
                            LocalFederation.key(0),
                            study,
                            new WorkFolder(folder.resolve("work")),
                            FederationListener.NONE))
                    .hasMessageContainingAll("a federation needs version 3", "law propose");
        }
    }
}
