package computer.autonet.service.work;

import static computer.autonet.service.work.SellingNetwork.BUYER;
import static computer.autonet.service.work.SellingNetwork.HONEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeFiler;
import computer.autonet.engine.market.InferenceProvider;
import computer.autonet.engine.market.PublishedModels;
import computer.autonet.port.training.BlobRef;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.trial.JurySeat;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.service.work.SellingNetwork.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model of 40 blobs, whose download takes longer than the deadlines of a market and of its court. */
class SlowDownloadsTest {
    private static final byte[] ROW = {1};

    private final SellingNetwork net = new SellingNetwork();
    private final MarketClient market = net.market(net.function(weights()));
    private final MarketBuyer buyer = MarketBuyer.open(market, BUYER, Amount.ofTokens(1));

    private Map<String, BlobRef> weights() {
        Map<String, BlobRef> weights = new TreeMap<>();
        for (byte i = 0; i < 40; i++) {
            weights.put("part" + i, new BlobRef(net.network.result(net.client.putBlob(BUYER, new byte[] {i})), 1));
        }
        return weights;
    }

    @ParameterizedTest
    @CsvSource({"10, STANDS", "60, UNDECIDED"})
    void chal04JurorsThatDownloadVoteInTimeAndLoseNothing(int secondsPerBlob, ChallengeOutcome vote) {
        Machine node = net.node();
        net.worker(1, "", HONEST);
        net.run(4);
        node.afterBlob = () -> net.network.elapse(1_000L * secondsPerBlob);
        long request = buyer.ask(ROW, 1).request();
        ProcessId trial = new ChallengeFiler(net.client, BUYER)
                .file(
                        net.court,
                        market.id(),
                        LoggedRequest.read(market, request).challenge(market, BUYER))
                .trial();

        net.run(60);

        List<JurySeat> seats =
                ((TrialState.Opened) net.network.state(trial)).panel().seats();
        assertThat(seats)
                .map(JurySeat::choice)
                .as("%s", node.printed)
                .hasSize(3)
                .containsOnly(vote.ruling());
        assertThat(((TrialState.Opened) net.network.state(trial)).stage()).isEqualTo(TrialState.Stage.OVER);
        assertThat(seats).map(seat -> holdings(seat.juror())).allMatch(total -> total.covers(Amount.ofTokens(20_000)));
    }

    private Amount holdings(Identity juror) {
        return net.network.result(net.client.account(juror.address())).state().total();
    }

    @Test
    void market13AProviderThatRestartsWithoutItsModelDeclinesUntilItIsLoaded() {
        Machine worker = net.worker(1, "", HONEST);
        net.run(4);
        buyer.ask(ROW, 1);
        worker.kill();
        var models = new PublishedModels((definition, parameters, blobs) -> {
            assertThatThrownBy(() -> buyer.ask(ROW, 1)).hasMessageStartingWith("TIMEOUT");
            return HONEST;
        });
        // These tasks would wait for the download.
        List<Runnable> waiting = new ArrayList<>();

        new InferenceProvider(
                        market,
                        worker.stakes.seller(),
                        new InferenceProvider.Listing(Amount.parseTokens("0.00001"), Amount.ofTokens(100), 2, 0),
                        models,
                        waiting::add,
                        line -> {})
                .start();

        MarketProvider own = Tables.at(market.state().providers(), worker.address());
        assertThat(waiting).hasSize(1);
        assertThat(own.history().missed()).isZero();
        assertThat(own.stake()).isEqualTo(Amount.ofTokens(100));
    }
}
