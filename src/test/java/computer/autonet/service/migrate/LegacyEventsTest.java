package computer.autonet.service.migrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.genesis.Genesis;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Events of the earlier format that the recorded networks lack, written here in protobuf's JSON form. */
class LegacyEventsTest {
    private static final Hash ALICE = Hash.digest("alice");
    private static final Hash BOB = Hash.digest("bob");
    private static final Asset GOLD = new Asset(Hash.digest("gold"));
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final LegacyGenesis genesis;
    private final LegacyLedger ledger;

    LegacyEventsTest() throws IOException {
        SortedMap<Identity, Amount> funds = new TreeMap<>(Map.of(new Identity(ALICE), units(100)));
        genesis = LegacyGenesis.of(new Genesis(
                "old",
                KnownVersions.latest(),
                1,
                funds,
                new TreeMap<>(Map.of(GOLD, funds)),
                new Identity(BOB),
                List.of()));
        ledger = new LegacyLedger(genesis);
    }

    private static Amount units(long units) {
        return new Amount(BigInteger.valueOf(units));
    }

    private static String quoted(Hash hash) {
        return "'" + Base64.getEncoder().encodeToString(hash.toArray()) + "'";
    }

    private static LegacyMessage message(String type, String json) {
        return LegacyMessage.parseJson(type, json.replace('\'', '"'));
    }

    private static LegacyMessage event(String type, String fields) {
        return message("AccountEvent", "{'" + type + "': {" + fields + "}}").get(type);
    }

    private void alice(String type, String fields) {
        ledger.apply(genesis.account(ALICE), type, event(type, fields));
    }

    private void inFlightTo(Hash owner, String payload) {
        ledger.deliver(message(
                "Parcel",
                "{'receiver': {'kind': 2, 'hash': "
                        + quoted(genesis.account(owner).hash()) + "}, 'payload': " + payload + "}"));
    }

    private static String creditForBob(String fields) {
        return "{'account': {'credit': {'owner': " + quoted(BOB) + ", " + fields + "}}}";
    }

    @Test
    void migrate03PaymentsInFlightArriveBouncedOnesReturnAndSlashedStakeIsNotRefunded() {
        String gold = "'amount': '40', 'asset': " + quoted(GOLD.token());
        alice("sent", gold);
        inFlightTo(BOB, "{'ask': " + creditForBob(gold) + "}");
        alice("sent", "'amount': '9'");
        inFlightTo(ALICE, "{'bounce': {'command': " + creditForBob("'amount': '9'") + "}}");
        alice("staked", "'amount': '50'");
        alice("charged", "'amount': '5'");
        inFlightTo(BOB, "{'ask': " + creditForBob("'amount': '5'") + "}");

        Genesis successor = ledger.successor(owner -> owner);

        assertThat(successor.allocations())
                .isEqualTo(Map.of(new Identity(ALICE), units(95), new Identity(BOB), units(5)));
        assertThat(successor.assetsOf(new Identity(BOB))).isEqualTo(Map.of(GOLD, units(40)));
    }

    @Test
    void migrate02MoneyFromNowhereIsRefused() {
        alice("credited", "'amount': '1'");

        assertThatThrownBy(() -> ledger.successor(owner -> owner)).hasMessageContaining("but the genesis issued");
    }

    private static void grant(LegacyMandates mandates, int number, int under, int cap, int days) {
        mandates.apply(
                "mandate_granted",
                event(
                        "mandate_granted",
                        "'number': %d, 'under': %d, 'mandate': {'holder': %s, 'rights': [1], 'asset': %s, 'cap': '%d', 'untilMillis': %d}"
                                .formatted(number, under, quoted(BOB), quoted(GOLD.token()), cap, days * DAY)));
    }

    @Test
    void migrate06EndedMandatesAreLeftOutAndDelegatedOnesGetNoMoreThanIsLeft() {
        var mandates = new LegacyMandates();
        grant(mandates, 1, 0, 100, 1);
        grant(mandates, 2, 0, 100, 9);
        grant(mandates, 3, 2, 100, 9);
        mandates.apply("mandate_revoked", event("mandate_revoked", "'number': 2"));
        grant(mandates, 4, 0, 100, 9);
        grant(mandates, 5, 4, 80, 5);
        mandates.apply("mandate_spent", event("mandate_spent", "'number': 5, 'amount': '10'"));
        mandates.apply("mandate_spent", event("mandate_spent", "'number': 4, 'amount': '50'"));

        assertThat(mandates.renewals(ALICE, DAY, signer -> "--as " + signer))
                .map(MigrationResult.Mandate::command)
                .satisfiesExactly(
                        parent -> assertThat(parent).contains("--as " + ALICE, "--cap 40 --days 8", "--asset " + GOLD),
                        child -> assertThat(child)
                                .contains("--as " + BOB + " --for " + ALICE + " --under 1", "--cap 40 --days 4"));
    }

    @Test
    void migrate06AProjectsNameStaysOneWordAndOnlyPublishedRoundsCount() {
        var project = new LegacyProject(message(
                        "ProjectEvent",
                        "{'founded': {'owner': " + quoted(ALICE)
                                + ", 'terms': {'name': '$(id)\\n\\u0027s', 'rounds': 3, 'reward': '1', 'initialModel': "
                                + quoted(BOB) + "}}}")
                .get("founded"));
        for (String summary : List.of("{}", "{'model': " + quoted(ALICE) + "}")) {
            project.apply(
                    "attempt_ended",
                    message("ProjectEvent", "{'attemptEnded': {'summary': " + summary + "}}")
                            .get("attempt_ended"));
        }

        assertThat(project.command("--as alice", Amount.ZERO)).contains("--name='$(id) '\\''s' ", "--rounds 2 ");
    }
}
