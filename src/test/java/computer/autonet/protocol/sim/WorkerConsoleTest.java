package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.DEAR;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.gateway.http.Browser;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser walks the worker's and the market's pages of a network that the real rules and engines ran on virtual time. */
@Tag("integration")
class WorkerConsoleTest {
    private static final byte[] QUESTION = "a question".getBytes(UTF_8);
    private static final Amount GRANT = Amount.ofTokens(600);

    /** More than one of sixteen keys gets of the entries that the page reads at first. */
    private static final int TRANSFERS = 320;

    private final ChallengeCourt court = new ChallengeCourt(1);
    private final OwnerDataWorkshop workshop = court.workshop;

    @Test
    void http10AWorkersTotalsEqualTheLedgersAndAMarketShowsItsProvidersAndChallenges(@TempDir Path folder)
            throws IOException {
        Browser.assumeInstalled();
        workshop.rounds = 3;
        court.cheat(ShardCheat.FORGED_SEGMENT, 3);
        var sim = new SimulatedMarket(court, World.Faults.NONE);
        trade(sim);
        court.submit(0, new AccountCommand.Transfer(identity(CHEAP).address(), GRANT));
        for (int i = 0; i < TRANSFERS; i++) {
            court.submit(0, new AccountCommand.Transfer(identity(DEAR).address(), Amount.ofTokens(1)));
        }
        workshop.until(workshop.world::isQuiet);
        ProjectTerms open = terms("Birds <b>at night</b>");
        ProcessId offered = court.submit(
                        0,
                        new AccountCommand.Create(
                                new ProjectCommand.Found(identity(0), open), Amount.ofTokens(500), Asset.ATN))
                .created()
                .get(0);
        sim.serve(6, "0.0000125", SimulatedMarket.HONEST);
        sim.buyer("2").ask(QUESTION, 10);
        workshop.pass(1_000);
        Instant release = join(offered, 6);

        Map<String, String> expected = Map.of(
                "liar", identity(CHEAP).toString(),
                "liarNet", profit(CHEAP).subtract(GRANT.units()).toString(),
                "honest", identity(DEAR).toString(),
                "honestNet",
                        profit(DEAR)
                                .subtract(Amount.ofTokens(TRANSFERS).units())
                                .toString(),
                "forger", identity(3).toString(),
                "forgerNet", profit(3).toString(),
                "seller", identity(6).toString(),
                "release", release.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' '),
                "updatePay",
                        open.updatePay(workshop.world.genesis.law()).units().toString());
        try (var served = new ServedWorld(workshop.world, folder)) {
            assertThat(Browser.run(
                            "/console-worker.mjs",
                            () -> {},
                            served.http(),
                            Browser.screenshots("worker"),
                            new ObjectMapper().writeValueAsString(expected)))
                    .isEqualTo("passed\n");
        }
    }

    /** One provider is convicted of a false answer, and another is challenged in vain. */
    private void trade(SimulatedMarket sim) {
        sim.serve(CHEAP, "0.001", (request, units, cancelled) -> new MarketModel.Output(request, 10));
        MarketBuyer buyer = sim.buyer("1");
        sim.file(BUYER, sim.challenge(buyer.ask(QUESTION, 20).request()));
        sim.judge();
        sim.serve(DEAR, "0.0005", SimulatedMarket.HONEST);
        sim.file(BUYER, sim.challenge(buyer.ask(QUESTION, 10).request()));
        sim.judge();
        workshop.until(() -> sim.state().answered().isEmpty());
    }

    private ProjectTerms terms(String name) {
        ProjectTerms like = workshop.state().terms();
        return ProjectTerms.withOwnerData(
                        name,
                        like.recipe(),
                        like.initialModel(),
                        5,
                        like.reward(),
                        3,
                        3,
                        2,
                        like.phases(),
                        0,
                        workshop.data())
                .with(workshop.safeguards);
    }

    /** Stakes as a coordinator, and returns the stake's earliest release, which is still ahead. */
    private Instant join(ProcessId project, int person) {
        World world = workshop.world;
        var key = new MemberKey(Role.COORDINATOR, identity(person));
        court.submit(person, ProjectCommand.Join.stake(project, key.role(), Amount.ofTokens(1_000), world.nowMillis()));
        Supplier<Optional<Member>> member = () -> world.read(project, ProjectState.Founded.class)
                .map(state -> state.roster().get(key));
        workshop.until(() -> member.get().isPresent());
        return Instant.ofEpochMilli(member.get().orElseThrow().freeMillis());
    }

    private BigInteger profit(int person) {
        return workshop.world
                .read(workshop.world.account(identity(person)), AccountState.class)
                .orElseThrow()
                .total()
                .units()
                .subtract(Workshop.BEGINNING.units());
    }
}
