package computer.autonet.cli.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.AtAShell;
import computer.autonet.cli.Shell;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.v1.GatewayServiceHandlerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.pekko.http.javadsl.Http;
import org.junit.jupiter.api.Test;

/** {@code law upgrade}, and the refusal that asks for it. */
class RulesUpgradeTest extends AtAShell {
    private static final int LATEST = RulesFeature.LATEST_VERSION;

    private void begin(int rulesVersion, String... guardians) throws IOException {
        shell.close();
        shell = new Shell(
                Files.createDirectory(temp.resolve("version-" + rulesVersion)),
                List.of(guardians),
                Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion));
    }

    private JsonNode upgrade(String guardian) {
        return ok("law", "upgrade", "--as", guardian, "--json").json();
    }

    private ConstitutionState constitution() {
        return (ConstitutionState) shell.network.state(
                ProcessId.owned(Kind.CONSTITUTION, shell.genesis.networkId(), shell.genesis.networkId()));
    }

    private Shell.Ran overGrpc(String line) {
        int port = Http.get(shell.system)
                .newServerAt("127.0.0.1", 0)
                .bind(GatewayServiceHandlerFactory.create(shell.network, shell.system))
                .toCompletableFuture()
                .join()
                .localAddress()
                .getPort();
        return shell.runOverGrpc((line + " --as alice --gateway 127.0.0.1:" + port).split(" ", -1));
    }

    @Test
    void law11OneGuardianEnactsAllVersionsInOneNoticePeriodAndARepetitionProposesNothing() throws IOException {
        begin(1, "alice");

        JsonNode first = upgrade("alice");
        JsonNode again = upgrade("alice");

        ConstitutionState state = constitution();
        assertThat(state.enacted().values().stream().map(Law::rulesVersion))
                .containsExactlyElementsOf(
                        IntStream.rangeClosed(2, LATEST).boxed().toList());
        assertThat(state.amendments()).hasSize(LATEST - 1);
        long notice = Law.FIRST.get(Parameter.ENACTMENT_NOTICE);
        assertThat(state.enacted().lastKey() - Tables.at(state.amendments(), 1L).proposedMillis())
                .isBetween(notice, notice + 60_000);
        assertThat(first.get("steps")).hasSize(LATEST - 1);
        assertThat(again.get("steps")).isEmpty();
        assertThat(List.of(first, again))
                .allSatisfy(report -> assertThat(
                                Instant.parse(report.get("inForceFrom").asText()))
                        .isEqualTo(Instant.ofEpochMilli(state.enacted().lastKey())));
    }

    @Test
    void law11SeveralGuardiansTakeTurns() throws IOException {
        begin(LATEST - 2, "alice", "bob");

        assertThat(upgrade("alice").get("next").asText()).startsWith("amendment 1 needs more votes");
        assertThat(upgrade("alice").get("steps")).isEmpty();
        assertThat(upgrade("bob").get("next").asText()).startsWith("amendment 2 needs more votes");
        assertThat(upgrade("alice").get("versionAdopted").asInt()).isEqualTo(LATEST);

        assertThat(constitution().amendments().values())
                .extracting(ConstitutionState.Amendment::verdict)
                .containsExactly(Verdict.ADOPTED, Verdict.ADOPTED);
    }

    @Test
    void law11ItDoesNotVoteForAnAmendmentThatAlsoChangesSomethingElse() throws IOException {
        begin(LATEST - 1, "alice", "bob");
        ok("law", "propose", "--as", "bob", "--title", "Upgrade", "rules-version=" + LATEST, "solver-stake=60");

        assertThat(upgrade("alice").at("/steps/0/amendment").asInt()).isEqualTo(2);

        assertThat(Tables.at(constitution().amendments(), 1L).opinions()).isEmpty();
    }

    @Test
    void onlyAGuardianUpgradesAndTheNewestRulesNeedNothing() throws IOException {
        assertThat(upgrade("bob").get("next").asText()).startsWith("nothing");

        begin(LATEST - 1, "alice");

        assertThat(shell.run("law", "upgrade", "--as", "bob").err()).startsWith("NOT_AUTHORISED: ");
        assertThat(constitution().amendments()).isEmpty();
    }

    @Test
    void law10OlderRulesRefuseNewWorkButNotOtherCommands() throws IOException {
        begin(LATEST - 2, "alice");
        for (String line : List.of("court create --name fair", "project create --name digits --private-data")) {
            Shell.Ran refused = overGrpc(line);
            assertThat(refused.err()).contains("RULES_OUTDATED: ", "autonet law upgrade");
            assertThat(refused.exit()).isEqualTo(2);
        }
        for (String line : List.of("account transfer --to bob 1", "dao create --name club --charter nomic")) {
            Shell.Ran ran = overGrpc(line);
            assertThat(ran.exit()).as(ran.err()).isZero();
        }

        begin(LATEST - 1, "alice");
        Shell.Ran created = overGrpc("court create --name fair");
        assertThat(created.exit()).as(created.err()).isZero();
    }
}
