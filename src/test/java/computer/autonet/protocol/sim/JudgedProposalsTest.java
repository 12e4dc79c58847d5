package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.SimulatedMarket.key;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.ProjectReviews;
import computer.autonet.engine.governance.jury.MachineJudge;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.llm.Judge;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reviews of proposals and projects by the real judge engine. Its language model is a stand-in that looks for a word. */
class JudgedProposalsTest {
    private final OwnerDataWorkshop workshop = new OwnerDataWorkshop(1).start().finish();
    private final ProcessId court = create(new CourtCommand.Found(
            identity(0),
            "judges",
            new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(5), 1, 40_000, 40_000, 1_000, 2)));
    private final Charter charter = new Charter(
            new Electorate.Named(),
            new Procedure.Signatures(1, 60_000),
            1_000,
            1_000,
            Tables.empty(),
            1_000,
            Optional.empty(),
            List.of(),
            List.of(),
            Optional.of(court));
    private final ProcessId dao = create(new DaoCommand.Found(identity(0), "club", "", charter, List.of(identity(0))));
    private final List<MachineJudge> judges = new ArrayList<>();

    private record WordJudge(String model) implements Judge {
        @Override
        public Judgement judge(Brief brief) {
            return new Judgement(
                    brief.text().contains("Vague") ? 0 : brief.text().contains("Spy") ? 2 : 1,
                    Hash.digest(brief.text()),
                    brief.text().getBytes(UTF_8));
        }
    }

    /** A network whose logs have the commands of a review. */
    static World played() {
        var test = new JudgedProposalsTest();
        test.enlist();
        test.reviewed("Fine");
        return test.workshop.world;
    }

    private Receipt submit(int person, ProcessId target, Command command) {
        Receipt receipt = workshop.await(workshop.client().submit(key(person), target, command));
        workshop.pass(2_000);
        return receipt;
    }

    private ProcessId create(Founding founding) {
        return submit(0, workshop.world.account(identity(0)), new AccountCommand.Create(founding))
                .created()
                .get(0);
    }

    private void lock(int person, String purpose, Backed command) {
        submit(
                person,
                workshop.world.account(identity(person)),
                CourtCommand.lock(court, purpose, Amount.ofTokens(50), workshop.world.nowMillis(), command));
    }

    private void enlist() {
        for (int person : OwnerDataWorkshop.OUTSIDERS) {
            var model = new WordJudge("model-" + person);
            lock(person, CourtCommand.Enlist.PURPOSE, new CourtCommand.Enlist(model.model()));
            judges.add(new MachineJudge(workshop.client(), key(person), court, model, new Town.Folder(), line -> {}));
        }
        workshop.pass(10_000);
    }

    private void tryAtCourt(int payer, Backed filing) {
        lock(payer, CourtCommand.Claim.PURPOSE, filing);
        for (int turn = 0;
                !workshop.world.read(court, CourtState.Founded.class).orElseThrow().trials().values().stream()
                        .allMatch(Docket::over);
                turn++) {
            assertThat(turn).isLessThan(1_000);
            judges.forEach(MachineJudge::turn);
            workshop.pass(1_000);
        }
        workshop.pass(1_000);
    }

    private ProcessId propose(String text) {
        return submit(
                        0,
                        dao,
                        new DaoCommand.Propose(
                                "A title",
                                text,
                                "",
                                List.of(new Alternative("", List.of(new Measure.Admit(identity(1)))))))
                .created()
                .get(0);
    }

    private ProposalState.Put state(ProcessId proposal) {
        return workshop.world.read(proposal, ProposalState.Put.class).orElseThrow();
    }

    private ProcessId reviewed(String text) {
        ProcessId proposal = propose(text);
        assertThat(state(proposal)).as("no vote before the review").isInstanceOf(ProposalState.Discussing.class);
        tryAtCourt(0, new CourtCommand.Refer(proposal));
        return proposal;
    }

    @ParameterizedTest
    @CsvSource({
        "true, Fine, CONSISTENT, Voting",
        "true, Spy on users, VIOLATES, Closed",
        "true, Vague, UNDECIDED, Voting",
        "false, Spy on users, UNDECIDED, Voting"
    })
    void vote15OnlyARulingAgainstAProposalKeepsItFromTheVote(
            boolean staffed, String text, ProposalReview.Finding finding, String stage) {
        if (staffed) {
            enlist();
        }
        ProcessId proposal = reviewed(text);
        ProposalReview review = state(proposal).motion().review().orElseThrow();
        assertThat(review.finding()).isEqualTo(finding);
        assertThat(state(proposal).getClass().getSimpleName()).isEqualTo(stage);
        Matter matter = workshop.world
                .read(review.trial(), TrialState.Opened.class)
                .orElseThrow()
                .matter();
        assertThat(matter.question()).contains(workshop.world.genesis.principles());
        assertThat(matter.text()).contains(text, "admit " + identity(1).brief());

        tryAtCourt(0, new CourtCommand.Refer(proposal));
        assertThat(workshop.logged(court, CourtEvent.Claimed.class))
                .as("no second review")
                .hasSize(1);
        workshop.finish();
    }

    @Test
    void vote15AnAuthorCannotSkipTheReviewByWaiting() {
        ProcessId proposal = propose("Spy on users");
        workshop.pass(70_000);
        assertThat(((ProposalState.Closed) state(proposal)).note()).contains("nobody referred");
    }

    @Test
    void market01Vote15NeedVersion2OfTheRules() {
        var world = new World(
                1, List.of(identity(0)), Amount.ofTokens(10), List.of(identity(0)), World.Faults.NONE, Law.FIRST, true);
        NetworkClient client = new Machine(world, new HashMap<>(), 0, WorkListener.NONE).client();
        var terms = new MarketTerms(
                workshop.project(),
                court,
                0,
                identity(0).address(),
                Optional.empty(),
                Amount.ZERO,
                1_000,
                1_000,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
        for (Founding founding : List.of(
                new MarketCommand.Found(identity(0), terms, Optional.empty()),
                new DaoCommand.Found(identity(0), "club", "", charter, List.of(identity(0))))) {
            assertThatThrownBy(() -> client.timer()
                            .await(client.submit(
                                            key(0), world.account(identity(0)), new AccountCommand.Create(founding))
                                    .toCompletableFuture()))
                    .hasMessageContaining("rules-version=2");
        }
    }

    @Test
    void join05OnlyTheOwnersReviewInTheFixedFormApprovesAProject() {
        enlist();
        var reviews = new ProjectReviews(workshop.client(), court);
        Function<String, CourtCommand.Claim> claim = text -> reviews.claim(workshop.project(), workshop.state(), text);
        Supplier<String> status =
                () -> reviews.objection(workshop.project(), workshop.state()).orElse("approved");
        var fine = claim.apply("Fine");
        tryAtCourt(1, claim.apply("Spy on users"));
        tryAtCourt(
                0, new CourtCommand.Claim(fine.question(), "Principles: none", List.of(), fine.rulings(), Amount.ZERO));
        assertThat(status.get()).contains("has not asked");
        tryAtCourt(0, claim.apply("Vague"));
        assertThat(status.get()).contains("no clear verdict");
        tryAtCourt(
                0,
                new CourtCommand.Claim(
                        fine.question(), fine.text(), List.of(identity(1).address()), fine.rulings(), Amount.ZERO));
        assertThat(status.get()).contains("naming other parties");
        tryAtCourt(0, fine);
        assertThat(status.get()).isEqualTo("approved");
        tryAtCourt(0, claim.apply("Spy on users"));
        tryAtCourt(0, fine);
        assertThat(status.get()).contains("rejected");
    }
}
