package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.SimulatedMarket.BUYER;
import static computer.autonet.protocol.sim.SimulatedMarket.CHEAP;
import static computer.autonet.protocol.sim.SimulatedMarket.ECHO;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.RequestOutcome;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.batch.BuyerSample;
import computer.autonet.engine.market.AnswerChallenges;
import computer.autonet.port.market.AnswerUnits;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketStakes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * What a cheat gains over honest work in a simulated batch job, in ATN. Computing a row costs its whole pay, which favours cheats most.
 *
 * @param maxPiece the amount by which the buyer samples and holds the provider
 */
record MarketCheating(long seed, Amount pieceCost, Amount maxPiece) {
    static final int PIECES = 12;

    /** The tokens of a piece's rows. */
    private static final List<Integer> ROWS = List.of(20, 20, 20, 300, 20, 20, 560, 20, 20);

    private static final int UNITS = 1_000;
    private static final int JOBS = 20_000;

    /** The dearest piece that MARKET-22 allows at the simulated stake. */
    static final Amount MAX_COST = MarketStakes.maxPieceCost(Amount.ofTokens(200), KnownVersions.latest());

    private static final MarketModel TEXTS = texts(row -> false);

    MarketCheating(long seed, Amount pieceCost) {
        this(seed, pieceCost, MAX_COST);
    }

    /** A language model whose rows are a number and their tokens. It falsifies the rows with some numbers. */
    private static MarketModel texts(IntPredicate falsified) {
        return (request, units, cancelled) -> {
            List<Pieces.Row> results = Pieces.rows(request, Pieces.MAX_ROWS).stream()
                    .map(row -> Pieces.Row.of(row).text().split(" ", -1))
                    .map(row -> "{\"text\":\"" + falsified.test(Integer.parseInt(row[0]))
                            + "\",\"prompt_tokens\":0,\"completion_tokens\":" + row[1] + "}")
                    .map(json -> Pieces.Row.of(PieceRows.text(json)))
                    .toList();
            return new MarketModel.Output(Pieces.answer(results), (int) AnswerUnits.count(results));
        };
    }

    /**
     * The mean over the batch client's secret samples: one job for each piece in which a false row can be drawn first, and one for none.
     *
     * @param minTokens the provider falsifies the rows of these pieces that have at least as many
     */
    double falsifying(Set<Integer> pieces, int minTokens) {
        var rows = new BitSet();
        for (int piece : pieces) {
            IntStream.range(0, ROWS.size())
                    .filter(row -> ROWS.get(row) >= minTokens)
                    .forEach(row -> rows.set(piece * ROWS.size() + row));
        }
        List<Amount> costs =
                ROWS.stream().map(tokens -> pieceCost.share(tokens, UNITS)).toList();
        return LongStream.range(seed * JOBS, (seed + 1) * JOBS)
                .mapToObj(job -> BuyerSample.deterrent(
                        PIECES,
                        costs,
                        maxPiece,
                        piece -> rows.get(piece * ROWS.size(), (piece + 1) * ROWS.size()),
                        job))
                .collect(Collectors.groupingBy(
                        drawn -> drawn.map(BuyerSample.Draw::piece).orElse(PIECES), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .mapToDouble(alike -> falsifying(rows, alike.get(0)) * alike.size() / JOBS)
                .sum();
    }

    private double falsifying(BitSet rows, Optional<BuyerSample.Draw> drawn) {
        var sim = SimulatedMarket.ofFunction(seed);
        MarketBuyer buyer = open(sim, texts(rows::get));
        int sold = drawn.map(BuyerSample.Draw::answered).orElse(PIECES);
        List<RequestOutcome.Answered> bought = buy(sim, buyer, sold, ROWS);
        drawn.ifPresent(draw -> {
            sim.atFault.add(CHEAP);
            challenge(sim, bought.get(draw.piece()), draw.row());
        });
        double computed = IntStream.range(0, sold * ROWS.size())
                .filter(row -> !rows.get(row))
                .mapToDouble(row -> (double) ROWS.get(row % ROWS.size()) / UNITS)
                .sum();
        return end(sim, CHEAP).doubleValue() - computed * pay(1).doubleValue();
    }

    /** Whether the court convicts a provider that falsifies one row in a hundred, if the buyer has the default sample of a job of 10,000 rows. */
    boolean convicts(BuyerSample.Cheat cheat) {
        int pieces = 100;
        BitSet rows = cheat.rows(pieces, seed);
        Optional<BuyerSample.Draw> drawn = BuyerSample.draws(pieces, BuyerSample.Cheat.ROWS, seed).stream()
                .filter(draw -> rows.get(draw.piece() * BuyerSample.Cheat.ROWS + draw.row()))
                .findFirst();
        if (drawn.isEmpty()) {
            return false;
        }
        var sim = SimulatedMarket.ofFunction(seed);
        MarketBuyer buyer = open(sim, texts(rows::get));
        List<RequestOutcome.Answered> bought =
                buy(sim, buyer, drawn.get().answered(), Collections.nCopies(BuyerSample.Cheat.ROWS, 1));
        challenge(sim, bought.get(drawn.get().piece()), drawn.get().row());
        return sim.provider(CHEAP).history().convicted() == 1;
    }

    /** A buyer challenges a true row, at first without showing it to the jurors if it {@code hides} it. */
    double challengingTrueRow(boolean hides) {
        var sim = SimulatedMarket.ofFunction(seed);
        RequestOutcome.Answered good = buy(sim, open(sim, TEXTS), 1, ROWS).get(0);
        if (hides) {
            MarketCommand.ChallengeAnswer opening = good.challenge();
            sim.file(
                    BUYER,
                    new MarketCommand.ChallengeAnswer(
                            opening.request(), opening.answerSlot(), Bytes.EMPTY, 1, Optional.empty()));
            sim.judge(TEXTS);
        }
        challenge(sim, good, 0);
        BigDecimal gain = end(sim, BUYER).add(cost(1));
        assertThat(sim.profit(CHEAP)).as("the honest provider's pay").isEqualByComparingTo(pay(1));
        return gain.doubleValue();
    }

    private static List<RequestOutcome.Answered> buy(
            SimulatedMarket sim, MarketBuyer buyer, int pieces, List<Integer> tokens) {
        List<RequestOutcome.Answered> bought = new ArrayList<>();
        while (bought.size() < pieces) {
            Bytes piece = Pieces.request(IntStream.range(0, tokens.size())
                    .mapToObj(row -> PieceRows.text((bought.size() * tokens.size() + row) + " " + tokens.get(row)))
                    .toList());
            bought.add((RequestOutcome.Answered) sim.market.await(buyer.send(
                    SimulatedMarket.address(CHEAP), sim.provider(CHEAP).offer(), piece, UNITS, hash -> {})));
        }
        return bought;
    }

    /** Challenges a row as the batch client does, and waits for the verdict. */
    private static void challenge(SimulatedMarket sim, RequestOutcome.Answered answer, int row) {
        try (var challenges = new AnswerChallenges(sim.market, SimulatedMarket.key(BUYER), sim.court.log::add)) {
            challenges.file(answer.challenge(), OptionalInt.of(row));
            sim.judge(TEXTS);
        }
    }

    /** A provider names an answer that it never computed or stored. */
    double withholding() {
        var sim = SimulatedMarket.ofFunction(seed);
        sim.atFault.add(CHEAP);
        sim.file(BUYER, sim.buyWithheld(open(sim, ECHO), CHEAP, UNITS).challenge());
        return end(sim, CHEAP).doubleValue();
    }

    /** A buyer reads good answers, and challenges them as unreadable. If it hides an input, jurors cannot tell, and it tries again with it. */
    double callingUnreadable(int answers, boolean hidesInputs) {
        var sim = SimulatedMarket.ofFunction(seed);
        MarketBuyer buyer = open(sim, ECHO);
        for (int i = 0; i < answers; i++) {
            var good = (RequestOutcome.Answered) sim.market.await(sim.send(buyer, CHEAP, UNITS));
            if (hidesInputs) {
                Hash input = sim.inputBlob(good.answer().request()).hash();
                byte[] content = Objects.requireNonNull(sim.workshop.blobs.remove(input));
                sim.file(BUYER, good.challenge());
                sim.judge(ECHO);
                sim.workshop.blobs.put(input, content);
            }
            sim.file(BUYER, good.challenge());
        }
        BigDecimal gain = end(sim, BUYER).add(cost(answers));
        assertThat(sim.profit(CHEAP)).as("the honest provider's pay").isEqualByComparingTo(pay(answers));
        return gain.doubleValue();
    }

    private MarketBuyer open(SimulatedMarket sim, MarketModel model) {
        sim.serve(CHEAP, pieceCost.share(1, UNITS).toString(), model);
        return sim.buyer(cost(PIECES).toPlainString());
    }

    private BigDecimal cost(long pieces) {
        return new BigDecimal(pieceCost.share(1, UNITS).share(pieces * UNITS, 1).units(), Amount.DECIMALS);
    }

    /** The cost less the validators' fee. */
    private BigDecimal pay(long pieces) {
        Amount gross = Amount.parseTokens(cost(pieces).toPlainString());
        return new BigDecimal(NetworkFee.of(KnownVersions.latest()).net(gross).units(), Amount.DECIMALS);
    }

    private static BigDecimal end(SimulatedMarket sim, int person) {
        sim.judge(ECHO);
        sim.finish();
        return sim.profit(person);
    }
}
