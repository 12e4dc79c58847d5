package computer.autonet;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Risk;
import computer.autonet.client.Unverified;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps new code from acting on a gateway's unproved answer. A reviewed file lists the methods that can get one. */
final class GatewayRules {
    private static final Path LISTED = Path.of("src/test/resources/unproved-reads.txt");

    private static final Set<String> LISTINGS =
            Set.of("processes", "revisions", "changes", "openProjects", "openMarkets");

    /** These accept a risk for their callers. */
    private static final Set<String> LIVE_STATES = Set.of(
            "MarketClient.observe", "MarketClient.state", "ProvedFacts.projectForWork", "GatewayLogSource.forExport");

    /** Demos and benchmarks run their own nodes. */
    private static final Pattern OWN_NODES = Pattern.compile("computer\\.autonet\\.app\\.(demo|bench).*");

    private GatewayRules() {}

    static void checkReads(JavaClasses classes) throws IOException {
        List<String> found = classes.stream()
                .filter(type -> !OWN_NODES.matcher(type.getPackageName()).matches() && !type.isEquivalentTo(Risk.class))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .flatMap(GatewayRules::lines)
                .distinct()
                .sorted()
                .toList();
        Path actual = Files.write(Files.createDirectories(Path.of("target")).resolve(LISTED.getFileName()), found);
        assertThat(found)
                .as(
                        "unproved reads: use a proved view of NetworkClient. If docs/security.md covers the risk, copy %s to %s",
                        actual, LISTED)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(LISTED));
    }

    private static Stream<String> lines(JavaAccess<?> access) {
        String caller = access.getOriginOwner()
                        .getName()
                        .replace("computer.autonet.", "")
                        .replaceAll("\\$\\d+", "") + "." + access.getOrigin().getName();
        if (access.getTargetOwner().isEquivalentTo(Unverified.class)
                && access.getName().equals("accept")) {
            return Stream.of(caller + " accepts "
                    + access.getOrigin().getFieldAccesses().stream()
                            .filter(field -> field.getTargetOwner().isEquivalentTo(Risk.class))
                            .map(JavaAccess::getName)
                            .distinct()
                            .sorted()
                            .toList());
        }
        if (access.getOriginOwner().getPackageName().equals(GatewayApi.class.getPackageName())
                || access.getOriginOwner().isAssignableTo(GatewayApi.class)) {
            return Stream.empty();
        }
        boolean unproved = access.getTargetOwner().isEquivalentTo(NetworkClient.class)
                ? LISTINGS.contains(access.getName()) || access.getName().equals("<init>")
                : access.getTargetOwner().isAssignableTo(GatewayApi.class)
                        && Stream.of(GatewayApi.class.getMethods())
                                .anyMatch(method -> method.getName().equals(access.getName()));
        unproved |= LIVE_STATES.contains(access.getTargetOwner().getSimpleName() + "." + access.getName());
        return unproved
                ? Stream.of(caller + " calls " + access.getTargetOwner().getSimpleName() + "." + access.getName())
                : Stream.empty();
    }

    static void checkTable() throws IOException {
        Stream<String> rows = Files.readAllLines(Path.of("docs/security.md")).stream()
                .dropWhile(line -> !line.equals("### Gateways"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.substring(1, line.indexOf('|', 1)).strip());
        assertThat(rows)
                .as("the table under Gateways in docs/security.md")
                .hasSizeLessThanOrEqualTo(5)
                .containsExactlyElementsOf(
                        Stream.of(Risk.values()).map(risk -> "`" + risk + "`").toList());
    }
}
