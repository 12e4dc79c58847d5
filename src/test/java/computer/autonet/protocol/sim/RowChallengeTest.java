package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.HONEST;
import static computer.autonet.protocol.sim.SimulatedMarket.address;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.PrivateEvidence;
import computer.autonet.client.encryption.Readers;
import computer.autonet.client.encryption.SealedContent;
import computer.autonet.client.market.CommittedRows;
import computer.autonet.client.market.JuryDisclosure;
import computer.autonet.client.market.LoggedAnswer;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.client.market.SignedAnswer;
import computer.autonet.engine.challenge.ComputingJuror;
import computer.autonet.engine.market.AnswerChallenges;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowEvidence;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Private challenges with the real buyer, provider and jurors, on virtual time. */
class RowChallengeTest {
    private static final String PRICE = "0.0001";
    private static final int ROWS = 50;
    private static final int FALSE_ROW = 17;
    private static final List<Bytes> INPUTS = IntStream.range(0, ROWS)
            .mapToObj(row -> Bytes.of(("private row " + row + ".").getBytes(ISO_8859_1)))
            .toList();
    private static final MarketModel UNUSED = (request, units, cancelled) -> {
        throw new AssertionError("the model was needed");
    };

    /** The inputs that jurors computed. */
    private final List<Bytes> computed = new ArrayList<>();

    private final MarketModel jurorsModel = (request, units, cancelled) -> {
        computed.addAll(Pieces.rows(request, ROWS));
        return hashing(-1).answer(request, units, cancelled);
    };

    /** Hashes each row, except one. */
    private static MarketModel hashing(int falseRow) {
        return (request, units, cancelled) -> {
            List<Pieces.Row> results = Pieces.rows(request, ROWS).stream()
                    .map(input -> Pieces.Row.of(
                            INPUTS.indexOf(input) == falseRow
                                    ? Bytes.EMPTY
                                    : Hash.digest(input.toArray()).bytes()))
                    .toList();
            return new MarketModel.Output(Pieces.answer(results), results.size());
        };
    }

    private static RequestOutcome buy(SimulatedMarket sim, MarketBuyer buyer) {
        return sim.market.await(
                buyer.send(address(CHEAP), sim.provider(CHEAP).offer(), Pieces.request(INPUTS), 2 * ROWS, hash -> {}));
    }

    private static AnswerChallenges challenges(SimulatedMarket sim) {
        return new AnswerChallenges(sim.market, key(BUYER), sim.court.log::add);
    }

    private static TrialState.Opened trial(SimulatedMarket sim, ProcessId id) {
        return sim.workshop.world.read(id, TrialState.Opened.class).orElseThrow();
    }

    private static void awaitPanel(SimulatedMarket sim, ProcessId id, int round) {
        sim.workshop.until(() -> sim.workshop
                .world
                .read(id, TrialState.Opened.class)
                .filter(state -> state.panels().size() > round)
                .isPresent());
    }

    private static void registerJurors(SimulatedMarket sim) {
        sim.court.enlisted.forEach(
                juror -> new ComputingJuror(sim.workshop.client(), key(juror), sim.court.court, List.of(), line -> {})
                        .registerKey());
    }

    private static List<ChallengeOutcome> verdicts(SimulatedMarket sim) {
        return sim.logged(MarketEvent.Adjudged.class).stream()
                .map(adjudged -> adjudged.verdict().outcome())
                .toList();
    }

    private static String text(Bytes bytes) {
        return new String(bytes.toArray(), ISO_8859_1);
    }

    @Test
    void market35JurorsSeeAndComputeOnlyTheFalseRowAndTheWholePieceIsRefunded() {
        var sim = SimulatedMarket.ofFunction(1);
        sim.serve(CHEAP, PRICE, hashing(FALSE_ROW));
        sim.atFault.add(CHEAP);
        var bought = (RequestOutcome.Answered) buy(sim, sim.buyer("1"));
        CommittedRows rows = bought.answer().rows().orElseThrow();
        RowLeaf leaf = rows.leaf(FALSE_ROW, INPUTS.get(FALSE_ROW), Pieces.Row.of(Bytes.EMPTY));
        SignedAnswer signed = SignedAnswer.verify(rows.command()).orElseThrow();
        assertThat(signed.provider()).isEqualTo(address(CHEAP));
        assertThat(signed.includes(leaf, FALSE_ROW, rows.tree().path(FALSE_ROW)))
                .isTrue();

        ProcessId id;
        try (var challenges = challenges(sim)) {
            assertThatThrownBy(() -> challenges.file(bought.challenge(), OptionalInt.of(ROWS)))
                    .hasMessageContaining("name a row from 0 to " + (ROWS - 1));
            id = challenges.file(bought.challenge(), OptionalInt.of(FALSE_ROW)).trial();
            // These jurors register their keys only once they are drawn.
            sim.judge(jurorsModel);
        }

        assertThat(verdicts(sim)).containsExactly(ChallengeOutcome.FALSE);
        assertThat(computed).hasSize(3).containsOnly(INPUTS.get(FALSE_ROW));
        assertThat(shown(sim, id, sim.court.enlisted.get(0)))
                .containsExactly(new RowEvidence(leaf, rows.tree().path(FALSE_ROW)).toBytes());
        assertThat(shown(sim, id, SimulatedMarket.DEAR)).isEmpty();
        assertThat(sim.workshop.world.all().stream()
                        .flatMap(host -> host.journal.stream())
                        .map(stored -> text(stored.bytes())))
                .noneMatch(entry -> entry.contains(text(bought.challenge().salt())) || entry.contains("private row"));
        sim.finish();
        assertThat(sim.profit(BUYER)).as("half of the slash, less the fees").isEqualByComparingTo("7");
    }

    private static List<Bytes> shown(SimulatedMarket sim, ProcessId id, int person) {
        return sim.market.await(PrivateEvidence.disclosed(sim.workshop.client(), key(person), trial(sim, id), 10_000));
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market36AMalformedOverchargedOrWronglyCommittedPieceIsJudgedWithoutTheModel() {
        var sim = SimulatedMarket.ofFunction(2);
        registerJurors(sim);
        var model = new ArrayList<UnaryOperator<MarketModel.Output>>(List.of(
                honest -> new MarketModel.Output(Bytes.ofHex("00"), ROWS),
                honest -> new MarketModel.Output(honest.bytes(), ROWS + 1)));
        var provider = sim.serve(
                CHEAP,
                PRICE,
                (request, units, late) -> model.remove(0).apply(hashing(-1).answer(request, units, late)));
        MarketBuyer buyer = sim.buyer("1");
        var malformed = (RequestOutcome.Answered) buy(sim, buyer);
        var overcharged = (RequestOutcome.Answered) buy(sim, buyer);
        provider.close();
        var sent = buyer.send(address(CHEAP), sim.provider(CHEAP).offer(), Pieces.request(INPUTS), ROWS, hash -> {});
        sim.workshop.until(() -> !sim.state().pending().isEmpty());
        long number = sim.state().pending().firstKey();
        Bytes correct =
                hashing(-1).answer(Pieces.request(INPUTS), ROWS, () -> false).bytes();
        sim.market.submit(
                key(CHEAP),
                new MarketCommand.Answer(
                        number,
                        ROWS,
                        LoggedRequest.read(sim.market, number)
                                .secret(sim.market, key(CHEAP))
                                .seal(RequestSecret.Part.OUTPUT, correct),
                        Optional.empty(),
                        Optional.of(new RowRoot(Hash.digest("another root"), ROWS))));
        var wrongRoot = (RequestOutcome.Unreadable) sim.market.await(sent);

        try (var challenges = challenges(sim)) {
            challenges.file(malformed.challenge(), OptionalInt.empty());
            challenges.file(overcharged.challenge(), OptionalInt.empty());
            challenges.file(wrongRoot.challenge(), OptionalInt.of(3));
        }
        // The buyer has left, as a finished job does.
        sim.judge(UNUSED);

        assertThat(verdicts(sim)).hasSize(3).containsOnly(ChallengeOutcome.FALSE);
        assertThat(String.join("\n", sim.court.log))
                .contains("is malformed", "charges 51 units for 50", "does not match its root");
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market35ForgedPartialOrTrueEvidenceCostsOnlyTheChallengerAndJurorsKeepTheirBonds() {
        var sim = SimulatedMarket.ofFunction(3);
        registerJurors(sim);
        sim.serve(CHEAP, PRICE, hashing(-1));
        var bought = (RequestOutcome.Answered) buy(sim, sim.buyer("1"));
        MarketCommand.ChallengeAnswer opening = bought.challenge();
        LoggedAnswer logged = LoggedAnswer.read(sim.market, opening);
        RowEvidence genuine = logged.evidence(logged.request().secret(sim.market, key(BUYER)), 0)
                .orElseThrow();
        var forged = new RowEvidence(
                bought.answer().rows().orElseThrow().leaf(0, INPUTS.get(0), Pieces.Row.of(Bytes.EMPTY)),
                genuine.path());

        disclose(sim, fileRow(sim, opening), BUYER, forged.toBytes(), 3);
        sim.judge(jurorsModel);
        disclose(sim, fileRow(sim, opening), BUYER, genuine.toBytes(), 1);
        sim.judge(jurorsModel);
        disclose(sim, fileRow(sim, opening), BUYER, genuine.toBytes(), 2);
        sim.judge(jurorsModel);

        assertThat(verdicts(sim))
                .containsExactly(ChallengeOutcome.UNDECIDED, ChallengeOutcome.UNDECIDED, ChallengeOutcome.STANDS);
        sim.finish();
        assertThat(sim.court.enlisted)
                .map(juror -> sim.profit(juror).intValueExact())
                .containsExactlyInAnyOrder(3, 3, 2);
        assertThat(sim.profit(BUYER)).as("eight fees and the piece").isEqualByComparingTo("-8.005");
        assertThat(sim.profit(CHEAP)).isEqualByComparingTo("0.0049");
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market37AProviderThatDisclosesNoiseFirstDoesNotMakeJurorsAbstain() {
        var sim = SimulatedMarket.ofFunction(4);
        registerJurors(sim);
        sim.serve(CHEAP, PRICE, hashing(0));
        MarketCommand.ChallengeAnswer opening = ((RequestOutcome.Answered) buy(sim, sim.buyer("1"))).challenge();
        ProcessId id = fileRow(sim, opening);
        disclose(sim, id, CHEAP, Bytes.ofHex("00"), 3);
        long later = sim.workshop.world.nowMillis() + 3_000;
        sim.runJurors(3, jurorsModel, () -> sim.workshop.world.nowMillis() > later);

        try (var restarted = challenges(sim)) {
            assertThat(restarted.resume(opening.request())).contains(id);
        }
        sim.judge(jurorsModel);
        assertThat(verdicts(sim)).containsExactly(ChallengeOutcome.FALSE);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market36JurorsStopAtTheFirstFalseRowOfAWholePieceAndComputeAllOfATrueOne() {
        var sim = SimulatedMarket.ofFunction(8);
        registerJurors(sim);
        Bytes junk = Pieces.answer(Collections.nCopies(ROWS, Pieces.Row.of(Bytes.EMPTY)));
        var models = new ArrayList<MarketModel>(
                List.of(hashing(-1), (request, units, late) -> new MarketModel.Output(junk, ROWS)));
        sim.serve(CHEAP, PRICE, (request, units, late) -> models.remove(0).answer(request, units, late));
        MarketBuyer buyer = sim.buyer("1");
        for (int rowsPerJuror : List.of(ROWS, 1)) {
            computed.clear();
            try (var challenges = challenges(sim)) {
                challenges.file(((RequestOutcome.Answered) buy(sim, buyer)).challenge(), OptionalInt.empty());
            }
            sim.judge(jurorsModel);
            assertThat(computed).hasSize(3 * rowsPerJuror);
        }
        assertThat(verdicts(sim)).containsExactly(ChallengeOutcome.STANDS, ChallengeOutcome.FALSE);
    }

    /** Challenges the first row, and discloses nothing. */
    private static ProcessId fileRow(SimulatedMarket sim, MarketCommand.ChallengeAnswer opening) {
        ProcessId id = sim.file(
                BUYER,
                new MarketCommand.ChallengeAnswer(
                        opening.request(), opening.answerSlot(), Bytes.EMPTY, 1, Optional.empty()));
        awaitPanel(sim, id, 0);
        return id;
    }

    private static void disclose(SimulatedMarket sim, ProcessId id, int party, Bytes evidence, int jurors) {
        List<Bytes> keys = sim.market.await(Readers.keys(
                sim.workshop.client(),
                sim.court.enlisted.stream()
                        .limit(jurors)
                        .map(SimulatedMarket::address)
                        .toList()));
        BlobId blob = sim.market.await(
                sim.workshop.client().putBlob(key(party), SealedContent.seal(evidence.toArray(), keys)));
        sim.market.await(sim.workshop.client().submit(key(party), id, new TrialCommand.Disclose(blob)));
    }

    /** The first panel runs another model than the market's, as a bribed one would pretend to. */
    private static ProcessId convictHonestProviderAndAppeal(SimulatedMarket sim, AnswerChallenges challenges) {
        registerJurors(sim);
        sim.serve(CHEAP, PRICE, HONEST);
        long request = sim.buyer("1").ask(new byte[10], 10).request();
        ProcessId id =
                challenges.file(sim.challenge(request), OptionalInt.of(0)).trial();
        awaitPanel(sim, id, 0);
        sim.runJurors(10, SimulatedMarket.ECHO, () -> trial(sim, id).stage() == TrialState.Stage.RULED);
        assertThat(trial(sim, id).ruling()).isEqualTo(ChallengeOutcome.FALSE.ruling());
        sim.court.submit(
                CHEAP,
                CourtCommand.lock(
                        sim.court.court,
                        CourtCommand.Claim.PURPOSE,
                        Amount.ofTokens(7),
                        sim.workshop.world.nowMillis(),
                        new CourtCommand.Contest(trial(sim, id).matter().number(), Optional.empty())));
        return id;
    }

    private static SimulatedMarket withTenJurors(long seed) {
        var court = new ChallengeCourt(
                new OwnerDataWorkshop(seed, World.Faults.NONE, 300, BUYER), World.Faults.NONE, 20_000);
        court.enlisted = List.of(0, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        return new SimulatedMarket(court, World.Faults.NONE);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market37ARunningBuyerAlsoShowsTheRowToAnAppealPanel() {
        var sim = withTenJurors(5);
        try (var challenges = challenges(sim)) {
            convictHonestProviderAndAppeal(sim, challenges);
            sim.judge();
        }
        assertThat(verdicts(sim)).containsExactly(ChallengeOutcome.STANDS);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market37ABuyerCannotKeepAFalseConvictionByHidingTheRowFromTheAppeal() {
        var sim = withTenJurors(6);
        ProcessId id;
        try (var challenges = challenges(sim)) {
            id = convictHonestProviderAndAppeal(sim, challenges);
        }
        awaitPanel(sim, id, 1);
        assertThat(trial(sim, id).disclosures()).isEmpty();
        assertThat(new JuryDisclosure(sim.market, key(CHEAP), id).step()).isEqualTo(JuryDisclosure.Progress.SHOWN);
        sim.judge();
        assertThat(verdicts(sim)).containsExactly(ChallengeOutcome.STANDS);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void market33AnOlderMarketSellsWithoutRootsUntilTheUpgradeAndThenWithThem() {
        var guardian = OwnerDataWorkshop.identity(0);
        var law = OwnerDataWorkshop.LAW.with(Parameter.RULES_VERSION, 6).with(Parameter.ENACTMENT_NOTICE, 20_000);
        var sim = new SimulatedMarket(
                new ChallengeCourt(
                        new OwnerDataWorkshop(7, World.Faults.NONE, 300, BUYER, law, guardian), World.Faults.NONE),
                World.Faults.NONE);
        sim.serve(CHEAP, PRICE, SimulatedMarket.ECHO);
        MarketBuyer buyer = sim.buyer("1");
        PaidAnswer first = buyer.ask(new byte[10], 10);
        assertThat(first.rows()).isEmpty();
        try (var challenges = challenges(sim)) {
            challenges.file(sim.challenge(first.request()), OptionalInt.of(0));
        }
        PaidAnswer before = buyer.ask(new byte[10], 10);

        Enactment.of(
                sim.workshop.world,
                new Party(sim.workshop.world, guardian, Party.Vices.NONE),
                Parameter.RULES_VERSION,
                7);
        PaidAnswer after = buyer.ask(new byte[10], 10);
        assertThat(after.rows().orElseThrow().tree().size()).isOne();
        try (var challenges = challenges(sim)) {
            long slot = sim.challenge(before.request()).answerSlot();
            sim.file(
                    BUYER, new MarketCommand.ChallengeAnswer(before.request(), slot, Bytes.EMPTY, 0, Optional.empty()));
            assertThat(challenges.resume(before.request())).isPresent();
            // The simulated gateway still shows the first law, which must not make this challenge public.
            challenges.file(sim.challenge(after.request()), OptionalInt.of(0));
            sim.judge();
        }
        assertThat(sim.logged(MarketEvent.Challenged.class))
                .map(MarketEvent.Challenged::confidential)
                .containsExactly(false, true, true);
        assertThat(verdicts(sim)).hasSize(3).containsOnly(ChallengeOutcome.FALSE);
    }
}
