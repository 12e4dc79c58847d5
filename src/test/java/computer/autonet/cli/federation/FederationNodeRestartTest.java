package computer.autonet.cli.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.WorkStore;
import computer.autonet.service.local.LocalFederation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
@Tag("alone")
@Timeout(300)
class FederationNodeRestartTest {
    private static final int MEMBERS = 3;
    private static final int SUMS = 3;

    /** A member saves these records just before it joins, shares its keys, deals, and confirms. */
    private static final List<String> PHASES = List.of("secret-sealed", "session", "deal-1-sealed", "dealers-1");

    @TempDir
    Path folder;

    @Test
    void membersWaitOutARestartOfTheNodeInEveryPhase() throws Exception {
        var study = new Study(
                StudySettings.ofTable("restarts", "y", List.of(), Optional.empty()),
                LocalFederation.identities(MEMBERS),
                1,
                false,
                Duration.ofHours(1));
        var computed = new AtomicInteger();
        List<String> restarts = new CopyOnWriteArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(MEMBERS);
        try (var node = new RestartableNode(folder.resolve("node"), MEMBERS);
                var gateway = RemoteGateway.at(node.address(), Duration.ofSeconds(30))) {
            List<Callable<List<Long>>> members = new ArrayList<>();
            for (int i = 0; i < MEMBERS; i++) {
                long value = i + 1L;
                WorkStore store = watched(new WorkFolder(folder.resolve("member-" + i)), key -> {
                    if (value == 1 && PHASES.contains(key)) {
                        restarts.add(key);
                        node.restart();
                    }
                });
                var member = FederationMember.open(
                        new NetworkClient(gateway), LocalFederation.key(i), study, store, FederationListener.NONE);
                members.add(() -> takePart(member, value, computed));
            }
            for (Future<List<Long>> run : threads.invokeAll(members)) {
                assertThat(run.get()).containsExactly(6L, 12L, 18L);
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(restarts).isEqualTo(PHASES);
        assertThat(computed).hasValue(MEMBERS * SUMS);
    }

    private static List<Long> takePart(FederationMember member, long value, AtomicInteger computed)
            throws InterruptedException {
        try (member) {
            member.join(List.of("x"), Hash.digest("rows"));
            List<Long> totals = new ArrayList<>();
            for (int sum = 0; sum < SUMS; sum++) {
                long[] own = {value * (sum + 1)};
                totals.add(member.sum(new SecureSums.Request(sum, "sum", 1, false, sum == SUMS - 1), () -> {
                    computed.incrementAndGet();
                    return own;
                })[0]);
            }
            return totals;
        }
    }

    private static WorkStore watched(WorkStore store, Consumer<String> saved) {
        return new WorkStore() {
            @Override
            public Optional<byte[]> load(String key) {
                return store.load(key);
            }

            @Override
            public void save(String key, byte[] content) {
                boolean fresh = store.load(key).isEmpty();
                store.save(key, content);
                if (fresh) {
                    saved.accept(key);
                }
            }
        };
    }
}
