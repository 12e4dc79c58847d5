package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.agreement.AgreementCommand;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.agreement.AgreementRules;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.Audit;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.agreement.ShardSample;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules AGREE-01 to AGREE-08, with real shards and real proofs. */
class AgreementRulesTest {
    private static final Amount PRICE = Amount.ofTokens(2);
    private static final Amount BOND = Amount.ofTokens(100);
    private static final long PERIOD = 60_000;
    private static final ProcessId COMMITTEE = ProcessId.committee(Bench.GENESIS.networkId());

    /** A blob whose shards are at hand. */
    private record Kept(Manifest manifest, List<ShardTree> trees, List<byte[][]> stripes) {
        static Kept of(int size) {
            var content = new byte[size];
            new Random(size).nextBytes(content);
            var layout = new Layout(size, new Policy(2, 1));
            var code = new StripeCode(layout.policy());
            List<byte[][]> stripes = new ArrayList<>();
            for (int i = 0; i < layout.stripes(); i++) {
                int from = (int) layout.start(i);
                stripes.add(code.segments(Arrays.copyOfRange(content, from, from + layout.bytesIn(i))));
            }
            List<ShardTree> trees = IntStream.range(0, 3)
                    .mapToObj(shard -> ShardTree.of(stripes.stream()
                            .map(segments -> ShardTree.segment(segments[shard]))
                            .toList()))
                    .toList();
            return new Kept(
                    new Manifest(
                            BlobId.of(content),
                            layout.size(),
                            layout,
                            trees.stream().map(ShardTree::root).toList(),
                            List.of(),
                            Zones.ANY),
                    trees,
                    stripes);
        }

        KeptBlob terms() {
            return new KeptBlob(manifest.root(), manifest.layout().chunks(), List.of());
        }

        ShardSample sample(int shard, long chunk) {
            byte[] segment = stripes.get(ShardTree.segmentOf(chunk))[shard];
            int from = (int) (chunk * ShardTree.CHUNK % Layout.SEGMENT);
            return new ShardSample(
                    trees.get(shard).root(),
                    manifest.path(shard),
                    Bytes.of(Arrays.copyOfRange(segment, from, Math.min(segment.length, from + ShardTree.CHUNK))),
                    trees.get(shard).path(chunk, segment));
        }
    }

    private static final List<Kept> BLOBS = List.of(Kept.of(900_001), Kept.of(5_000));

    private final Bench<AgreementState, AgreementCommand, AgreementEvent> agreement =
            new Bench<>(new AgreementRules(), Bench.process(AgreementRules.KIND, "kept"));

    private static AgreementTerms terms(int periods) {
        return new AgreementTerms(BLOBS.stream().map(Kept::terms).toList(), 3, PRICE, BOND, periods, PERIOD, 4, 10_000);
    }

    private Backing backing(Identity who, String purpose, Amount amount) {
        return new Backing(
                who.address(), 5, purpose, Asset.ATN, amount, agreement.nowMillis + 10_000_000, Tables.empty());
    }

    private Decision<AgreementEvent> found(AgreementTerms terms, Amount locked) {
        return agreement.ask(
                account(ALICE), new AgreementCommand.Found(ALICE, terms).with(backing(ALICE, "founding", locked)));
    }

    private Decision<AgreementEvent> take(String who, int place, Amount bond) {
        return agreement.ask(
                account(identity(who)), new AgreementCommand.Take(place).with(backing(identity(who), "bond", bond)));
    }

    private Standing standing() {
        return agreement.state.standing().orElseThrow();
    }

    /** The end of a period, and the beacon that it brings. */
    private void ask() {
        agreement.deadline();
        assertThat(agreement.sent(CommitteeCommand.Await.class)).hasSize(1);
        var answer = (AgreementCommand.Challenge)
                agreement.sent(CommitteeCommand.Await.class).get(0).answer();
        accepted(agreement.ask(
                COMMITTEE,
                answer.with(new Beacon(1, Hash.digest("beacon " + standing().period())))));
    }

    private List<ShardSample> samples(int place) {
        return Audit.of(
                        standing().terms(),
                        agreement.id.hash(),
                        standing().beacon().orElseThrow(),
                        place)
                .stream()
                .map(asked -> BLOBS.get(asked.blob()).sample(place, asked.chunk()))
                .toList();
    }

    private Decision<AgreementEvent> show(String who, int place) {
        return agreement.ask(identity(who), new AgreementCommand.Show(place, samples(place)));
    }

    @Test
    void agree01ThePayerLocksWhatAllPeriodsCost() {
        refused(found(terms(5), Amount.ofTokens(29)), Code.INSUFFICIENT_FUNDS);
        refused(found(terms(0), Amount.ofTokens(30)), Code.INVALID_ARGUMENT);
        refused(found(terms(170), Amount.ofTokens(2_000)), Code.INVALID_ARGUMENT);
        accepted(found(terms(5), Amount.ofTokens(30)));
        refused(found(terms(5), Amount.ofTokens(30)), Code.ALREADY_DONE);
    }

    /** The account locks the money for as long as the agreement says to last. */
    @Test
    void agree01Acc03AnAgreementMayLastForYears() {
        var account = new Bench<>(new AccountRules(), account(ALICE));
        long day = 24 * 3_600_000L;
        var year = new AgreementTerms(
                BLOBS.stream().map(Kept::terms).toList(), 3, Amount.parseTokens("0.001"), BOND, 365, day, 4, 10_000);
        accepted(account.ask(
                ALICE, new AccountCommand.Create(new AgreementCommand.Found(ALICE, year), year.whole(), Asset.ATN)));
        long until = account.state.locks().values().iterator().next().untilMillis();
        assertThat(until).isGreaterThan(year.endMillis(account.nowMillis) + day);

        var ever = new AgreementTerms(year.blobs(), 3, PRICE, BOND, 2, Long.MAX_VALUE / 2, 4, 10_000);
        refused(found(ever, Amount.ofTokens(1_000)), Code.INVALID_ARGUMENT);
        var dear = new AgreementTerms(year.blobs(), 3, new Amount(BigInteger.TWO.pow(127)), BOND, 1, day, 4, 10_000);
        refused(found(dear, Amount.ofTokens(1_000)), Code.INVALID_ARGUMENT);
    }

    @Test
    void agree01AKeeperThatAsksForAFortuneDoesNotSetThePrice() {
        List<Amount> asked = new ArrayList<>(List.of(Amount.ofTokens(3), Amount.ofTokens(2), Amount.ofTokens(2)));
        assertThat(AgreementTerms.fair(asked, 2)).as("all of them are paid").isEqualTo(Amount.ofTokens(3));
        asked.set(1, Amount.ofTokens(1_000_000));
        assertThat(AgreementTerms.fair(asked, 2)).isEqualTo(Amount.ofTokens(3));
        assertThat(AgreementTerms.fair(List.of(Amount.ofTokens(9), Amount.ofTokens(1)), 1))
                .isEqualTo(Amount.ofTokens(1));
        assertThat(AgreementTerms.fair(List.of(), 2)).isEqualTo(Amount.ZERO);
    }

    /** What is asked for a GiB and a day is the price that a node takes, and less is not. */
    @Test
    void aPriceFollowsFromWhatAGibibyteCosts() {
        Amount asked = Amount.parseTokens("0.7");
        Amount price = AgreementTerms.price(asked, 7_000, 3_600_000);
        for (int less = 0; less <= 1; less++) {
            var terms = new AgreementTerms(
                    List.of(new KeptBlob(Hash.digest("a"), 7_000, List.of())),
                    3,
                    price.minus(new Amount(BigInteger.valueOf(less))),
                    BOND,
                    1,
                    3_600_000,
                    8,
                    10_000);
            assertThat(terms.pays(asked)).isEqualTo(less == 0);
        }
    }

    @Test
    void agree02Agree03APlaceIsTakenWithABondAndGivenUpWhenNobodyAsks() {
        accepted(found(terms(5), Amount.ofTokens(30)));
        refused(take("bob", 0, Amount.ofTokens(99)), Code.STAKE_TOO_LOW);
        refused(take("bob", 3, BOND), Code.INVALID_ARGUMENT);
        accepted(take("bob", 0, BOND));
        refused(take("carol", 0, BOND), Code.FULL);
        refused(agreement.ask(identity("carol"), new AgreementCommand.GiveUp(0)), Code.NOT_AUTHORISED);
        ask();
        refused(agreement.ask(identity("bob"), new AgreementCommand.GiveUp(0)), Code.WRONG_PHASE);
        accepted(show("bob", 0));
        accepted(agreement.ask(identity("bob"), new AgreementCommand.GiveUp(0)));
        assertThat(agreement.sent(AccountCommand.Release.class)).hasSize(1);
        accepted(take("carol", 0, BOND));
    }

    @Test
    void agree04Agree06WhoShowsWhatIsAskedIsPaidOnce() {
        accepted(found(terms(2), Amount.ofTokens(12)));
        accepted(take("bob", 0, BOND));
        accepted(take("carol", 2, BOND));
        ask();
        refused(agreement.ask(identity("bob"), new AgreementCommand.Show(0, samples(2))), Code.COMMITMENT_MISMATCH);
        refused(agreement.ask(identity("bob"), new AgreementCommand.Show(0, List.of())), Code.COMMITMENT_MISMATCH);
        refused(agreement.ask(identity("carol"), new AgreementCommand.Show(0, samples(0))), Code.NOT_AUTHORISED);
        accepted(show("bob", 0));
        assertThat(agreement.sent(AccountCommand.Pay.class)).singleElement().satisfies(pay -> {
            assertThat(pay.payments()).singleElement().satisfies(payment -> {
                assertThat(payment.owner()).isEqualTo(identity("bob").address());
                assertThat(payment.amount()).isEqualTo(PRICE);
            });
        });
        refused(show("bob", 0), Code.ALREADY_DONE);
        accepted(take("dave", 1, BOND));
        accepted(show("carol", 2));
        assertThat(standing().period()).as("all were asked and have answered").isEqualTo(1);
    }

    /** Who takes a place a second before each audit, and gives it up after that, would be paid as if it always had it. */
    @Test
    void agree06AKeeperIsPaidForTheTimeInWhichItHadItsPlace() {
        accepted(found(terms(3), Amount.ofTokens(18)));
        accepted(take("bob", 0, BOND));
        agreement.nowMillis += PERIOD * 3 / 4;
        accepted(take("carol", 1, BOND));
        agreement.nowMillis += PERIOD / 4 - 1;
        accepted(take("dave", 2, BOND));
        ask();
        var paid = new ArrayList<Amount>();
        for (String who : List.of("bob", "carol", "dave")) {
            accepted(show(who, paid.size()));
            paid.add(agreement
                    .sent(AccountCommand.Pay.class)
                    .get(0)
                    .payments()
                    .get(0)
                    .amount());
        }
        assertThat(paid).containsExactly(PRICE, PRICE.share(1, 4), PRICE.share(1, PERIOD));
        ask();
        accepted(show("dave", 2));
        assertThat(agreement
                        .sent(AccountCommand.Pay.class)
                        .get(0)
                        .payments()
                        .get(0)
                        .amount())
                .isEqualTo(PRICE);
    }

    /** Of the second blob another shard is at each place than of the first. */
    @Test
    void agree09AKeeperShowsTheShardsThatTheTermsNameForItsPlace() {
        Kept first = BLOBS.get(0);
        Kept second = Kept.of(900_002);
        var turned = new KeptBlob(second.terms().manifest(), second.terms().chunks(), List.of(1, 2, 0));
        var terms = new AgreementTerms(List.of(first.terms(), turned), 3, PRICE, BOND, 3, PERIOD, 20, 10_000);
        for (List<Integer> wrong : List.of(List.of(1, 2), List.of(1, 1, 0), List.of(1, 2, 3))) {
            var blob = new KeptBlob(turned.manifest(), turned.chunks(), wrong);
            refused(
                    found(
                            new AgreementTerms(List.of(blob), 3, PRICE, BOND, 3, PERIOD, 20, 10_000),
                            Amount.ofTokens(18)),
                    Code.INVALID_ARGUMENT);
        }
        accepted(found(terms, Amount.ofTokens(18)));
        accepted(take("bob", 2, BOND));
        ask();
        List<Audit.Place> asked =
                Audit.of(terms, agreement.id.hash(), standing().beacon().orElseThrow(), 2);
        assertThat(asked).extracting(Audit.Place::blob).contains(0, 1);
        for (int shard : List.of(2, 0)) {
            List<ShardSample> samples = asked.stream()
                    .map(place ->
                            place.blob() == 0 ? first.sample(2, place.chunk()) : second.sample(shard, place.chunk()))
                    .toList();
            var shown = agreement.ask(identity("bob"), new AgreementCommand.Show(2, samples));
            if (shard == 0) {
                accepted(shown);
            } else {
                refused(shown, Code.COMMITMENT_MISMATCH);
            }
        }
    }

    /** The other blob has as many chunks, and the proofs lead to its own root. */
    @Test
    void agree06AProofOfAnotherBlobIsRefusedAndCostsNoMoreThanSilence() {
        accepted(found(terms(3), Amount.ofTokens(18)));
        accepted(take("bob", 0, BOND));
        accepted(take("carol", 1, BOND));
        ask();
        Kept other = Kept.of(900_002);
        assertThat(other.terms().chunks()).isEqualTo(BLOBS.get(0).terms().chunks());
        List<ShardSample> foreign =
                Audit.of(
                                standing().terms(),
                                agreement.id.hash(),
                                standing().beacon().orElseThrow(),
                                0)
                        .stream()
                        .map(asked -> (asked.blob() == 0 ? other : BLOBS.get(1)).sample(0, asked.chunk()))
                        .toList();
        refused(agreement.ask(identity("bob"), new AgreementCommand.Show(0, foreign)), Code.COMMITMENT_MISMATCH);
        agreement.deadline();
        assertThat(standing().keepers().get(0).bond())
                .isEqualTo(standing().keepers().get(1).bond())
                .isLessThan(BOND);
        ask();
        accepted(show("bob", 0));
    }

    /** Without a committee no beacon is made: the network may be too small for one. */
    @Test
    void agree04WithoutABeaconAPeriodPassesForNothing() {
        accepted(found(terms(3), Amount.ofTokens(18)));
        accepted(take("bob", 0, BOND));
        agreement.deadline();
        agreement.deadline();
        assertThat(standing().period()).isEqualTo(1);
        assertThat(standing().keepers().get(0).bond()).isEqualTo(BOND);
    }

    /** A payer that has a thousand processes wait for beacons would have its blobs kept for nothing. */
    @Test
    void agree04Comm10ACommitteeThatHasTooMuchToDoIsAskedAgainUntilItIsTooLate() {
        accepted(found(terms(3), Amount.ofTokens(18)));
        accepted(take("bob", 0, BOND));
        agreement.deadline();
        CommitteeCommand.Await asked =
                agreement.sent(CommitteeCommand.Await.class).get(0);
        agreement.bounce(COMMITTEE, asked);
        assertThat(standing().period()).isZero();
        ask();
        accepted(show("bob", 0));
        assertThat(agreement.sent(AccountCommand.Pay.class)).hasSize(1);

        agreement.bounce(COMMITTEE, asked);
        int times = 0;
        for (agreement.deadline(); standing().period() == 1; agreement.deadline()) {
            agreement.bounce(
                    COMMITTEE, agreement.sent(CommitteeCommand.Await.class).get(0));
            times++;
        }
        assertThat(times).isBetween(80, 100);
        assertThat(standing().keepers().get(0).bond()).isEqualTo(BOND);
    }

    /** A payer that keeps a place itself, and always answers last, would have the others work when its money is free again. */
    @Test
    void agree08AnswersAndBeaconsThatComeLateDoNotMakeAnAgreementLonger() {
        long end = agreement.nowMillis + 5 * PERIOD;
        accepted(found(terms(5), Amount.ofTokens(30)));
        accepted(take("bob", 0, BOND));
        accepted(take("alice", 1, BOND));
        for (int period = 0; period < 5; period++) {
            agreement.deadline();
            var answer = (AgreementCommand.Challenge)
                    agreement.sent(CommitteeCommand.Await.class).get(0).answer();
            agreement.nowMillis =
                    agreement.rules.deadlineMillis(agreement.state).orElseThrow() - 1;
            accepted(agreement.ask(COMMITTEE, answer.with(new Beacon(1, Hash.digest("late " + period)))));
            accepted(show("bob", 0));
            agreement.nowMillis =
                    agreement.rules.deadlineMillis(agreement.state).orElseThrow() - 1;
            accepted(show("alice", 1));
        }
        assertThat(standing().over()).isTrue();
        assertThat(agreement.nowMillis).isLessThan(end + PERIOD);
    }

    @Test
    void agree07WhoIsSilentIsChargedALittleAndLosesItsPlaceInTheEnd() {
        accepted(found(terms(9), Amount.ofTokens(54)));
        accepted(take("bob", 0, BOND));
        for (int silences = 1; silences <= 3; silences++) {
            ask();
            agreement.deadline();
            assertThat(agreement.sent(AccountCommand.Pay.class))
                    .singleElement()
                    .satisfies(pay -> assertThat(pay.payments().get(0).owner())
                            .isEqualTo(Bench.GENESIS.treasury().address()));
            assertThat(standing().keepers()).hasSize(silences < 3 ? 1 : 0);
        }
        assertThat(agreement.sent(AccountCommand.Release.class))
                .as("of what is left")
                .hasSize(1);
        accepted(take("carol", 0, BOND));
    }

    /** PROJ-28 */
    @Test
    void agree01AProjectPaysFromItsEscrowAndEndsThat() {
        ProcessId project = Bench.process(Kind.PROJECT, "project");
        var payer = new Identity(project.hash());
        ProcessId escrow = account(payer);
        accepted(agreement.ask(
                escrow,
                new AgreementCommand.Found(payer, terms(2)).with(backing(payer, "founding", Amount.ofTokens(12)))));
        accepted(take("bob", 0, BOND));
        ask();
        accepted(agreement.ask(identity("bob"), new AgreementCommand.Show(0, samples(0))));
        assertThat(agreement.sent)
                .anySatisfy(paid -> assertThat(paid.receiver()).isEqualTo(escrow));
        assertThat(agreement.sent(AccountCommand.Pay.class)).hasSize(1);
        refused(agreement.ask(Bench.process(Kind.PROJECT, "another"), new AgreementCommand.End()), Code.NOT_AUTHORISED);
        accepted(agreement.ask(project, new AgreementCommand.End()));
    }

    @Test
    void agree08AtTheEndAllLocksAreReleased() {
        accepted(found(terms(100), Amount.ofTokens(600)));
        accepted(take("bob", 0, BOND));
        refused(agreement.ask(identity("bob"), new AgreementCommand.End()), Code.NOT_AUTHORISED);
        accepted(agreement.ask(ALICE, new AgreementCommand.End()));
        refused(take("carol", 1, BOND), Code.ALREADY_DONE);
        ask();
        accepted(show("bob", 0));
        assertThat(agreement.sent(AccountCommand.Release.class)).hasSize(2);
        assertThat(standing().over()).isTrue();
        assertThat(agreement.rules.deadlineMillis(agreement.state)).isEmpty();
        refused(take("carol", 1, BOND), Code.ALREADY_DONE);
    }

    /** A place of 10,000 chunks of 4 KiB for a period is 10,000 / 262,144 of a GiB. */
    @Test
    void aPlaceIsWorthWhatItPaysForAGibibyteAndADay() {
        var terms = new AgreementTerms(
                List.of(
                        new KeptBlob(Hash.digest("a"), 7_000, List.of()),
                        new KeptBlob(Hash.digest("b"), 3_000, List.of())),
                3,
                Amount.ofTokens(1),
                BOND,
                1,
                12 * 3_600_000,
                8,
                10_000);
        assertThat(terms.pays(Amount.ZERO)).isTrue();
        assertThat(terms.pays(Amount.parseTokens("52.4288"))).isTrue();
        assertThat(terms.pays(Amount.parseTokens("52.428800000000000001"))).isFalse();
    }

    /** Of a thousand audits with c samples a keeper without a tenth of its chunks fails in 1 - 0.9^c, within three sigma. */
    @Test
    void agree05WhoHasDeletedATenthIsFoundAsOftenAsTheRuleSays() {
        var terms = new AgreementTerms(
                List.of(
                        new KeptBlob(Hash.digest("a"), 7_000, List.of()),
                        new KeptBlob(Hash.digest("b"), 3_000, List.of())),
                3,
                PRICE,
                BOND,
                1,
                PERIOD,
                8,
                10_000);
        int runs = 1_000;
        int found = 0;
        for (int run = 0; run < runs; run++) {
            Beacon beacon = new Beacon(run, Hash.digest("run " + run));
            found += Audit.of(terms, agreement.id.hash(), beacon, 1).stream()
                            .anyMatch(asked -> (asked.chunk() + 7_000L * asked.blob()) % 10 == 0)
                    ? 1
                    : 0;
        }
        double expected = 1 - StrictMath.pow(0.9, 8);
        assertThat(found / (double) runs)
                .isCloseTo(expected, within(3 * StrictMath.sqrt(expected * (1 - expected) / runs)));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void agree10AWithdrawnBondFreesItsPlaceAndAWithdrawnBudgetEndsTheAgreementFromRulesVersion3(int version) {
        agreement.law = agreement.law.with(Parameter.RULES_VERSION, version);
        accepted(found(terms(3), terms(3).whole()));
        accepted(take("k0", 0, BOND));
        accepted(take("k1", 1, BOND));
        agreement.bounce(account(identity("k0")), new AccountCommand.Pay(4, List.of()));
        assertThat(standing().keepers()).as("the bond of an earlier place").hasSize(2);

        var pay = new AccountCommand.Pay(5, List.of());
        agreement.bounce(account(identity("k0")), pay);
        assertThat(standing().keepers().containsKey(0)).isEqualTo(version == 2);
        agreement.bounce(account(ALICE), pay);
        assertThat(standing().over()).isEqualTo(version == 3);
        assertThat(agreement.sent(AccountCommand.Release.class)).hasSize(version == 3 ? 2 : 0);
    }
}
