package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.console.ConsoleActions;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.gateway.http.Browser;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.protocol.federation.FederationTerms;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.service.console.ConsoleServer;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A browser opens every page of a node's console and of {@code autonet console}, on a network that ran on virtual time. */
@Tag("integration")
class EveryConsolePageTest {
    private static final Path RECORDINGS = Path.of("src/test/resources/logs/v2");
    private static final int PIECE_ROWS = 12;
    private static final long MINUTE = 60_000;

    private static final byte[] PIECE = Pieces.request(Collections.nCopies(PIECE_ROWS, Bytes.of(new byte[2])))
            .toArray();

    /** Two units a row, so that a page cannot pass off units as rows. */
    private static final MarketModel ECHO = (request, units, cancelled) -> new MarketModel.Output(
            Pieces.answer(Pieces.rows(request, PIECE_ROWS).stream()
                    .map(Pieces.Row::of)
                    .toList()),
            2 * PIECE_ROWS);

    private final SimulatedMarket unnamed = SimulatedMarket.ofFunction(1);
    private final ChallengeCourt court = unnamed.court;
    private final OwnerDataWorkshop workshop = court.workshop;
    private final Map<String, String> ids = new TreeMap<>();

    @Test
    void http10Http31EveryPageOfBothConsolesShowsItsContentWithoutAnError(@TempDir Path folder) throws IOException {
        Browser.assumeInstalled();
        note(workshop.project());
        note(court.published(1));
        challenge();
        sell();
        poll();
        study();
        amend();
        try (var served = new ServedWorld(workshop.world, folder);
                Session session = served.session()) {
            note(served.addRecorded(RECORDINGS.resolve("bridge-deposits.zip"), BridgeRules.KIND));
            note(served.addRecorded(RECORDINGS.resolve("deployment-versions.zip"), DeploymentRules.KIND));
            note(served.addRecorded(RECORDINGS.resolve("autoid-revocation.zip"), AutoidRules.KIND));
            var actions = new ConsoleActions(() -> session, "seller", key(CHEAP), Optional.empty());
            try (var local = new ConsoleServer(
                    0,
                    () -> session,
                    (call, fields) -> actions.answer(call, fields).json())) {
                assertThat(Browser.run(
                                "/console-pages.mjs",
                                () -> {},
                                served.http(),
                                local.link(),
                                Browser.screenshots("pages"),
                                new ObjectMapper().writeValueAsString(ids)))
                        .isEqualTo("passed\n");
            }
        }
    }

    private void note(ProcessId id) {
        ids.put(id.kind().label(), id.toString());
    }

    /** A job of 24 rows whose provider has left, and a provider that is there now. */
    private void sell() {
        SoldFunction function = unnamed.market
                .terms()
                .function()
                .orElseThrow()
                .named(Optional.of(new ModelName("example/letters", "0123abc")));
        MarketClient market = MarketClient.create(
                workshop.client(),
                key(0),
                new MarketDirectory(workshop.client(), court.court).defaultTerms(function, address(0)));
        InferenceProvider seller = serve(market, CHEAP);
        try (MarketBuyer buyer = MarketBuyer.open(market, key(BUYER), Amount.ofTokens(1))) {
            buyer.ask(PIECE, 100);
            buyer.ask(PIECE, 100);
        }
        seller.leave();
        workshop.until(() -> workshop.world
                .read(market.id(), MarketState.class)
                .orElseThrow()
                .providers()
                .isEmpty());
        serve(market, SimulatedMarket.DEAR);
        note(market.id());
        ids.put("function", function.description().hash().toHex());
        ids.put("seller", address(CHEAP).toHex());
    }

    private InferenceProvider serve(MarketClient market, int person) {
        return new InferenceProvider(
                        market,
                        key(person),
                        new InferenceProvider.Listing(Amount.parseTokens("0.00001"), Amount.ofTokens(200), 2, 0),
                        new PublishedModels((definition, parameters, blobs) -> ECHO, Optional.empty()),
                        workshop.client().timer().after(10),
                        court.log::add)
                .start();
    }

    private void challenge() {
        unnamed.serve(SimulatedMarket.DEAR, "0.00001", ECHO);
        unnamed.file(BUYER, unnamed.challenge(unnamed.buyer("1").ask(PIECE, 100).request()));
        workshop.until(() -> !court.state().trials().isEmpty());
        note(court.state().trials().values().iterator().next().trial());
        unnamed.judge(ECHO);
    }

    /** It ends without a quorum. */
    private void poll() {
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Vote(MINUTE, MINUTE, 0, 500_000, 500_001, true, false),
                0,
                0,
                Tables.empty(),
                MINUTE,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        var founding =
                new DaoCommand.Found(identity(0), "Readers", "to read", charter, List.of(identity(0), identity(CHEAP)));
        ProcessId dao = court.submit(0, new AccountCommand.Create(founding, Amount.ofTokens(5), Asset.ATN))
                .created()
                .get(0);
        workshop.pass(1_000);
        note(dao);
        note(submit(dao, new DaoCommand.Propose("Read more", "", "", List.of(new Alternative("", List.of()))))
                .created()
                .get(0));
        workshop.pass(3 * MINUTE);
    }

    private void study() {
        Hash name = Hash.digest("study");
        ProcessId id = FederationRules.id(workshop.world.genesis.networkId(), name);
        var terms = new FederationTerms(
                IntStream.range(0, 5)
                        .mapToObj(OwnerDataWorkshop::identity)
                        .sorted()
                        .toList(),
                4,
                MINUTE,
                List.of(name));
        submit(
                id,
                new FederationCommand.Join(
                        name, terms, HybridKey.ofSeed(new byte[32]).publicKey(), name));
        note(id);
    }

    private void amend() {
        var amendment = new ConstitutionCommand.ProposeAmendment(
                "A lower fee",
                "Sellers keep more.",
                "",
                new TreeMap<>(Map.of("network-fee", 10_000L)),
                Optional.empty(),
                Optional.empty());
        court.submit(0, amendment.paid(workshop.world.constitution(), Amount.ofTokens(10), workshop.world.nowMillis()));
        workshop.pass(1_000);
        note(workshop.world.constitution());
    }

    private Receipt submit(ProcessId target, Command command) {
        return workshop.await(workshop.client().submit(key(0), target, command));
    }
}
