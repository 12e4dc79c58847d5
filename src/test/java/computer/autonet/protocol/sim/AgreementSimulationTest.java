package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedNetwork.FUNDS;
import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.Audit;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An exactly funded storage agreement while hosts and messages fail. Person 0 pays, 1 and 2 answer audits, and 3 never does. */
class AgreementSimulationTest {
    private static final int PLACES = 3;
    private static final int SILENT = 3;
    private static final long PERIOD = 600_000;
    private static final byte[] CONTENT = new byte[5_000];
    private static final Layout LAYOUT = new Layout(CONTENT.length, new Policy(2, 1));

    private final byte[][] shards = new StripeCode(LAYOUT.policy()).segments(CONTENT);
    private final List<ShardTree> trees = Arrays.stream(shards)
            .map(shard -> ShardTree.of(List.of(ShardTree.segment(shard))))
            .toList();
    private final Manifest manifest = new Manifest(
            BlobId.of(CONTENT),
            LAYOUT.size(),
            LAYOUT,
            trees.stream().map(ShardTree::root).toList(),
            List.of(),
            Zones.ANY);
    private final AgreementTerms terms = new AgreementTerms(
            List.of(new KeptBlob(manifest.root(), LAYOUT.chunks(), List.of())),
            PLACES,
            Amount.ofTokens(2),
            Amount.ofTokens(100),
            4,
            PERIOD,
            1,
            PERIOD / 2);

    private AgreementCommand.Show proof(ProcessId id, Beacon beacon, int place) {
        return new AgreementCommand.Show(
                place,
                Audit.of(terms, id.hash(), beacon, place).stream()
                        .map(asked -> new ShardSample(
                                trees.get(place).root(),
                                manifest.path(place),
                                Bytes.of(shards[place]),
                                trees.get(place).path(asked.chunk(), shards[place])))
                        .toList());
    }

    private static AgreementState.Standing standing(World world, ProcessId id) {
        return world.read(id, AgreementState.class)
                .flatMap(AgreementState::standing)
                .orElseThrow();
    }

    /** One audit at a price of 0.01 ATN, and a bond of 100. */
    @ParameterizedTest(name = "version {0}, {1} answer")
    @CsvSource({"5, 2, 1000.01, 999", "6, 2, 1000.0098, 999.9", "5, 0, 999, 999", "6, 0, 1000, 1000"})
    void fee01Stake10Stake11PayBearsTheFeeAndAFineFitsThePrice(int version, int answering, double first, double last) {
        var network = new ScriptedNetwork(1, version);
        World world = network.world;
        var cheap = new AgreementTerms(
                terms.blobs(), PLACES, Amount.parseTokens("0.01"), terms.bond(), 1, PERIOD, 1, PERIOD / 2);
        ProcessId id = network.create(0, new AgreementCommand.Found(PEOPLE.get(0), cheap), cheap.whole());
        for (int place = 0; place < PLACES; place++) {
            network.send(
                    place + 1, AgreementCommand.Take.bond(id, place, cheap.bond(), world.nowMillis() + 4 * PERIOD));
        }
        network.pass(PERIOD);
        while (standing(world, id).beacon().isEmpty()) {
            network.parties.subList(4, 6).forEach(member -> member.sit(true));
            network.pass(500);
        }
        for (int place = 0; place < answering; place++) {
            network.send(place + 1, id, proof(id, standing(world, id).beacon().orElseThrow(), place));
        }
        network.pass(PERIOD);

        // The first place was empty for half a second of the period.
        assertThat(ScriptedProject.tokens(network.total(1))).isCloseTo(first, within(0.00002));
        assertThat(ScriptedProject.tokens(network.total(SILENT))).isCloseTo(last, within(1e-9));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void onlyTheSilentKeeperIsChargedAndEveryLockIsReleased(long seed, @TempDir Path folder) throws IOException {
        var network = new ScriptedNetwork(seed, RulesFeature.LATEST_VERSION);
        World world = network.world;
        ProcessId id = network.create(0, new AgreementCommand.Found(PEOPLE.get(0), terms), terms.whole());
        for (int place = 0; place < PLACES; place++) {
            long until = terms.endMillis(world.nowMillis()) + 2 * PERIOD + 1_000;
            network.send(place + 1, AgreementCommand.Take.bond(id, place, terms.bond(), until));
        }
        world.disturb(World.Faults.MANY);
        for (int turn = 0; !standing(world, id).over(); turn++) {
            assertThat(turn).as("seed %s", seed).isLessThan(10_000);
            network.parties.subList(3, 6).forEach(member -> member.sit(true));
            AgreementState.Standing now = standing(world, id);
            now.beacon()
                    .ifPresent(beacon -> now.keepers().forEach((place, keeper) -> {
                        if (place + 1 != SILENT && !keeper.shown()) {
                            network.parties.get(place + 1).act(id, proof(id, beacon, place));
                        }
                    }));
            network.pass(1_000);
        }
        world.calm();
        network.pass(120_000);

        var invariants = new MoneyInvariants(world);
        invariants.assertReleasedBy(id);
        invariants.assertPaymentsCovered(id);
        invariants.assertNotSlashed(PEOPLE.subList(1, SILENT), AgreementCommand.Take.PURPOSE);
        invariants.assertBounded(id, 2_000, 16);
        assertThat(network.total(1)).isGreaterThan(FUNDS);
        assertThat(world.host(id).journal.stream().flatMap(stored -> stored.draft().events().stream()))
                .anyMatch(AgreementEvent.Charged.class::isInstance);
        world.all().forEach(Host::verify);
        try (var served = new ServedWorld(world, folder)) {
            assertThat(served.postings(PEOPLE.get(0))).as("the payer").isEmpty();
            assertThat(served.postings(PEOPLE.get(1)).stream()
                            .map(posting -> new Amount(new BigInteger(posting.getAmount())))
                            .reduce(FUNDS, Amount::plus))
                    .isEqualTo(network.total(1));
            assertThat(served.postings(PEOPLE.get(SILENT)))
                    .anyMatch(posting -> posting.getReason().equals("MISSED_AUDIT"));
        }
    }
}
