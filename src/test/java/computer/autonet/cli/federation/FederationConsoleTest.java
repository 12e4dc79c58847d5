package computer.autonet.cli.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.gateway.http.Browser;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.service.local.LocalFederation;
import computer.autonet.testkit.Local;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class FederationConsoleTest {
    private static final int MEMBERS = 5;
    private static final int SUMS = 3;

    @TempDir
    Path folder;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @Test
    void theConsoleShowsHowFarEachStudyIsAndWhoIsMissing() throws IOException, InterruptedException {
        Browser.assumeInstalled();
        int port = Local.freePort();
        try (var node = new RestartableNode(folder.resolve("node"), MEMBERS, Map.of("http.port", port))) {
            assertThat(Browser.views(
                            "federation",
                            "http://127.0.0.1:" + port,
                            start(node, "joining", SUMS, SUMS, SUMS),
                            "2 of 5|has not joined|waits for all members",
                            start(node, "finished", SUMS, SUMS, SUMS, SUMS, SUMS),
                            "finished|was present at the end",
                            start(node, "running", SUMS, SUMS, SUMS, SUMS, SUMS - 1),
                            "1 of 5|has not sent its part|goes on without",
                            "#/",
                            "Studies|joining|running|finished"))
                    .startsWith("passed");
        } finally {
            threads.shutdownNow();
            threads.awaitTermination(1, TimeUnit.MINUTES);
        }
    }

    /** Starts members that leave after these numbers of sums, and returns the study's page. */
    private String start(RestartableNode node, String name, int... sums) {
        var study = new Study(
                StudySettings.ofTable(name, "y", List.of(), Optional.empty()),
                LocalFederation.identities(MEMBERS),
                1,
                false,
                Duration.ofHours(1));
        for (int index = 0; index < sums.length; index++) {
            int count = sums[index];
            var member = FederationMember.open(
                    node.client(),
                    LocalFederation.key(index),
                    study,
                    new WorkFolder(folder.resolve(name + index)),
                    FederationListener.NONE);
            var unused = threads.submit(() -> {
                try (member) {
                    member.join(List.of("x"), Hash.digest("rows"));
                    for (int sum = 0; sum < count; sum++) {
                        member.sum(new SecureSums.Request(sum, "sum", 1, false, sum == SUMS - 1), () -> new long[1]);
                    }
                }
                return count;
            });
        }
        return "#/process/"
                + FederationRules.id(LocalFederation.genesis(MEMBERS).networkId(), study.nameHash());
    }
}
