package computer.autonet.lies;

import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.engine.work.Town;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** A study of three members, of which Alice has the lying gateway. */
final class FederationStories {
    private static final List<String> OTHERS = List.of("bob", "carol");

    private FederationStories() {}

    static Story federation() {
        return new Story("federation")
                .step("GatewayLink, KeyExchange, SumRound", run -> {
                    ExecutorService threads =
                            Executors.newFixedThreadPool(OTHERS.size(), DaemonThreads.named("member"));
                    try {
                        for (String name : OTHERS) {
                            var unused = threads.submit(() -> sum(run.othersClient(), name));
                        }
                        run.result("total", sum(run.client(), "alice"));
                    } finally {
                        threads.shutdownNow();
                    }
                })
                .threaded();
    }

    private static long sum(NetworkClient client, String name) throws InterruptedException {
        var study = new Study(
                StudySettings.ofTable("lies", "y", List.of("no", "yes"), Optional.empty()),
                Stream.concat(Stream.of("alice"), OTHERS.stream())
                        .map(each -> Cast.key(each).identity())
                        .toList(),
                1,
                true,
                Duration.ofMinutes(1));
        // With fixed secrets, the keys that a member sends change only if their recipients do.
        var store = new Town.Folder();
        store.save("secret", Hash.digest(name).toArray());
        try (var member = FederationMember.open(client, Cast.key(name), study, store, FederationListener.NONE)) {
            member.join(List.of(Effect.SECRET, "y"), Hash.digest(name));
            return member.sum(new SecureSums.Request(0, "sum", 1, true, true), () -> new long[] {name.hashCode()})[0];
        }
    }
}
