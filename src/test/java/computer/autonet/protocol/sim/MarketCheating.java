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
import computer.autonet.engine.batch.BatchPolicy;
import computer.autonet.engine.batch.BuyerSample;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.market.MarketStakes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/** What a cheat gains over honest work in a simulated batch job, in ATN. Computing a piece costs its whole pay, which favours cheats most. */
record MarketCheating(long seed, Amount pieceCost) {
    /** More than one block of the sample. */
    static final int PIECES = 24;

    private static final int UNITS = 1_000;

    /** The dearest piece that MARKET-22 allows at the simulated stake. */
    static final Amount MAX_COST = MarketStakes.maxPieceCost(
            Amount.ofTokens(200), KnownVersions.latest(), BatchPolicy.DEFAULT_CHECK, BuyerSample.LAG);

    /** The mean over the batch client's secret samples: one job for each false piece that can be the first one sampled, and one for none. */
    double falsifying(Set<Integer> pieces) {
        return BuyerSample.firstChecked(pieces, PIECES, seed).entrySet().stream()
                .mapToDouble(first -> first.getValue() * falsifying(pieces, first.getKey()))
                .sum();
    }

    private double falsifying(Set<Integer> pieces, int sampled) {
        var sim = SimulatedMarket.ofFunction(seed);
        List<RequestOutcome.Answered> bought = new ArrayList<>();
        MarketBuyer buyer = open(
                sim,
                (request, units, cancelled) -> new MarketModel.Output(
                        pieces.contains(bought.size()) ? Bytes.of(new byte[UNITS - 1]) : request, units));
        while (bought.size() < Math.min(PIECES, sampled + 1 + BuyerSample.LAG)) {
            bought.add((RequestOutcome.Answered) sim.market.await(sim.send(buyer, CHEAP, UNITS)));
        }
        if (sampled < PIECES) {
            sim.atFault.add(CHEAP);
            sim.file(BUYER, bought.get(sampled).challenge());
        }
        long computed = IntStream.range(0, bought.size())
                .filter(piece -> !pieces.contains(piece))
                .count();
        return end(sim, CHEAP).subtract(pay(computed)).doubleValue();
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
