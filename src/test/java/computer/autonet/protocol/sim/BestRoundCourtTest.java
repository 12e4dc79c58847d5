package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.CoordinatorDuty;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.protocol.task.Vote;
import computer.autonet.testkit.Collusion;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The best round with a court and a market: the real engines, with seats that report scripted losses. */
class BestRoundCourtTest {
    private static final int[] LOSSES = {5, 8, 4, 6};

    private final ChallengeCourt court = new ChallengeCourt(1);
    private final OwnerDataWorkshop workshop = court.workshop;

    @BeforeEach
    void scriptLosses() {
        workshop.rounds = 9;
        workshop.scaling = Optional.of(ScalingTerms.NONE.with(Optional.of(new BestRound(1))));
        court.cheat(
                new Duties() {
                    @Override
                    public Duty coordinator(ParticipantContext context) {
                        return new CoordinatorDuty(context) {
                            @Override
                            protected CompletionStage<Vote> vote(ProcessId task, TaskState.Evidence evidence) {
                                var report = RoundReport.of(
                                        "accuracy", 1, LOSSES[evidence.terms().round() - 1], List.of());
                                return super.vote(task, evidence).thenApply(vote -> vote.with(report));
                            }
                        };
                    }
                },
                4,
                5,
                6);
    }

    @Test
    void best06AnUpheldChallengeResumesAStoppedProject() {
        workshop.samples = 1;
        court.cheat(new Collusion(2, segment -> segment == 8), 1).start().published(2);
        assertThat(workshop.state().awaitsChecks()).isTrue();
        court.expose(ChallengeCourt.CHALLENGER, court.update(2, 1));
        court.finish();

        assertThat(workshop.state().stage()).isInstanceOf(Stage.Complete.class);
        assertThat(workshop.state().ranking().rounds()).containsExactly(3, 1, 4);
        assertThat(workshop.profit(OwnerDataWorkshop.OWNER))
                .isBetween(-4 * ScriptedProject.tokens(workshop.reward), 0.0);
    }

    @Test
    void best04ProvidersServeTheBestRoundAndBuyersPreferItToANewerCheaperOne() {
        var sim = new SimulatedMarket(court, World.Faults.NONE);
        sim.serve(SimulatedMarket.DEAR, "0.003", SimulatedMarket.HONEST);
        sim.serve(SimulatedMarket.CHEAP, "0.002", SimulatedMarket.HONEST);
        MarketOffer offer = sim.provider(SimulatedMarket.CHEAP).offer();
        sim.market.submit(
                SimulatedMarket.key(SimulatedMarket.CHEAP),
                new MarketCommand.Offer(new MarketOffer(offer.price(), offer.capacity(), 2, offer.key())));

        assertThat(offer.round()).isEqualTo(1);
        assertThat(sim.market.offers()).hasSize(2);
        assertThat(sim.market.servedRound()).isEqualTo(1);
        assertThat(sim.buyer("1").ask(new byte[1], 1).cost()).hasToString("0.003");
    }
}
