package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.account.RecentEarnings;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.codec.Ids;
import computer.autonet.engine.work.Stake;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.testkit.Collusion;
import computer.autonet.v1.AccountPosting;
import computer.autonet.v1.AccountStake;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.PendingPay;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** HTTP-20, HTTP-21: the gateway's account of earnings, penalties and pending pay agrees with the ledger. */
@Tag("integration")
class EarningsTest {
    @TempDir
    Path folder;

    private static BigInteger net(List<AccountPosting> postings) {
        return postings.stream()
                .map(posting -> new BigInteger((posting.getPenalty() ? "-" : "") + posting.getAmount()))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static Set<String> reasons(ServedWorld served, int person) {
        return new TreeSet<>(served.postings(identity(person)).stream()
                .map(AccountPosting::getReason)
                .toList());
    }

    private static BigInteger profit(World world, int person) {
        return world.read(world.account(identity(person)), AccountState.class)
                .orElseThrow()
                .total()
                .units()
                .subtract(Workshop.BEGINNING.units());
    }

    /** For people who have spent nothing. */
    private static void assertMatchesLedger(ServedWorld served, World world, List<Integer> people) {
        for (int person : people) {
            assertThat(net(served.postings(identity(person))))
                    .as("person %d", person)
                    .isEqualTo(profit(world, person));
            var session = served.session();
            JsonNode shown = assertDoesNotThrow(() -> JsonMappers.JSON.readTree(new RecentEarnings(session)
                    .addTo(new Report(), identity(person).address(), 10_000)
                    .json()));
            assertThat(Amount.parseTokens(shown.get("earned").asText())
                            .units()
                            .subtract(Amount.parseTokens(shown.get("penalties").asText())
                                    .units()))
                    .as("account show of person %d", person)
                    .isEqualTo(profit(world, person));
        }
    }

    private static BigInteger pending(ServedWorld served, int person) {
        return served.stakes(identity(person)).getPendingList().stream()
                .map(PendingPay::getAmount)
                .map(BigInteger::new)
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    @Test
    void http20TransfersRefundsAndReturnedStakesAreNotEarnings() throws IOException {
        var workshop = new OwnerDataWorkshop(1);
        workshop.duties.put(1, ShardCheat.FORGED_SEGMENT);
        workshop.start().finish();
        try (var served = new ServedWorld(workshop.world, folder)) {
            assertMatchesLedger(served, workshop.world, OwnerDataWorkshop.WORKERS);
            assertThat(Stream.of(0, 1, 2, 4, 7).map(person -> String.join(" ", reasons(served, person))))
                    .containsExactly("", "FORGED_TRAINING", "SOLVER_PAY", "COORDINATOR_PAY", "AGGREGATOR_PAY");
            assertThat(served.postings(workshop.world.genesis.treasury())).isEmpty();
            AccountPosting slash = served.postings(identity(1)).get(0);
            assertThat(slash.getRound()).isEqualTo(1);
            assertThat(workshop.attempt(0).task()).contains(Ids.fromProto(slash.getEvidence()));

            List<AccountPosting> before = served.postings(identity(2));
            AccountStake stake = served.stakes(identity(2)).getStakes(0);
            assertThat(stake.getEarliestMillis()).isEqualTo(workshop.member(2).freeMillis());
            workshop.await(workshop.client()
                    .submit(
                            Workshop.key(0),
                            workshop.world.account(identity(0)),
                            new AccountCommand.Transfer(identity(2).address(), Amount.ofTokens(7))));
            workshop.pass(10_000);
            workshop.await(workshop.client()
                    .submit(Workshop.key(2), workshop.project(), new ProjectCommand.Leave(Role.SOLVER)));
            workshop.until(workshop.world::isQuiet);
            assertThat(served.stakes(identity(2)).getStakesList()).isEmpty();
            assertThat(served.postings(identity(2))).isEqualTo(before);
            assertThatThrownBy(() -> served.endpoint
                            .console()
                            .listEarnings(ListEarningsRequest.newBuilder()
                                    .setOwner(Ids.bytes(identity(2).address()))
                                    .setFromSlot(-1)
                                    .build()))
                    .hasMessageContaining("count slots from 0");
        }
    }

    @Test
    void http21PayInAChallengeWindowIsPendingUntilItIsPaidAndAConvictionNamesItsTrial() throws IOException {
        var court = new ChallengeCourt(1);
        OwnerDataWorkshop workshop = court.workshop;
        workshop.rounds = 2;
        court.cheat(new Collusion(2, segment -> true), 1, 4, 5).start();
        ProcessId trial = court.expose(ChallengeCourt.CHALLENGER, court.update(2, 1));
        try (var served = new ServedWorld(workshop.world, folder)) {
            BigInteger held = pending(served, 2);
            assertThat(held).isPositive();
            assertThat(served.postings(identity(2))).isEmpty();
            court.finish();

            assertThat(pending(served, 2)).isZero();
            assertThat(profit(workshop.world, 2)).isEqualTo(held);
            assertMatchesLedger(
                    served, workshop.world, IntStream.rangeClosed(1, 10).boxed().toList());
            assertThat(served.postings(identity(1)))
                    .filteredOn(AccountPosting::getPenalty)
                    .singleElement()
                    .matches(posting -> posting.getReason().equals("CONVICTED")
                            && Ids.fromProto(posting.getEvidence()).equals(trial));
            assertThat(reasons(served, ChallengeCourt.CHALLENGER)).containsExactly("BOUNTY");
            assertThat(reasons(served, 8)).containsExactly("JUROR_PAY");
        }
    }

    @Test
    void http21ACallReadsALimitedNumberOfHoldersAndSaysWhenItLeftOneOut() throws IOException {
        var project = new ScriptedProject(1, ScriptedProject.terms(1, 1), 2, 3).start();
        Party solver = project.solvers.get(0).party;
        World world = project.world;
        try (var served = new ServedWorld(world, folder)) {
            lockWithMadeUpProjects(world, solver, "deposit");
            assertThat(served.stakes(solver.identity).getPartial()).isFalse();
            assertThat(served.queried).containsExactlyInAnyOrder(world.account(solver.identity), project.id);

            served.unreachable.add(project.id);
            assertThat(served.stakes(solver.identity)).matches(all -> all.getPartial() && all.getStakesCount() == 101);

            served.queried.clear();
            lockWithMadeUpProjects(world, solver, "solver");
            assertThat(served.stakes(solver.identity)).matches(all -> all.getPartial() && all.getStakesCount() == 201);
            assertThat(served.queried).as("the account and 64 holders").hasSize(65);
        }
    }

    private static void lockWithMadeUpProjects(World world, Party owner, String purpose) {
        for (int i = 0; i < 100; i++) {
            owner.act(
                    world.account(owner.identity),
                    new AccountCommand.Lock(
                            new ProcessId(Kind.PROJECT, Hash.digest(purpose + i)),
                            purpose,
                            Asset.ATN,
                            Amount.ofTokens(1),
                            world.nowMillis() + 3_600_000,
                            Optional.empty()));
        }
    }

    @Test
    void http20FinesAndDamagesOfCheckedRoundsHaveTheirReasons() throws IOException {
        var workshop = new CheckedWorkshop(1, CheckedWorkshop.SLOTS);
        workshop.rounds = 1;
        workshop.duties.put(1, ShardCheat.FORGED_SEGMENT);
        workshop.duties.put(2, CheckerCheat.ACCUSES);
        workshop.start();
        workshop.until(() -> !workshop.state().nonFinal().pending().isEmpty());
        try (var served = new ServedWorld(workshop.world, folder)) {
            int solver = workshop.solvers.stream()
                    .filter(person -> workshop.attempt(0).accepted().contains(identity(person)))
                    .findFirst()
                    .orElseThrow();
            assertThat(pending(served, solver))
                    .isEqualTo(workshop.state()
                            .escrow()
                            .fee()
                            .net(workshop.state().terms().updatePay(workshop.world.genesis.law()))
                            .units());
            workshop.complete();
            assertMatchesLedger(served, workshop.world, workshop.workers);
            assertThat(reasons(served, 1)).contains("FORGED_TRAINING", "DAMAGES");
            assertThat(reasons(served, 2)).contains("FALSE_ACCUSATION").doesNotContain("DAMAGES");
            assertThat(reasons(served, 4)).containsExactly("BOUNTY", "COORDINATOR_PAY");
        }
    }

    @Test
    void http20EveryRoleOfAProjectWithSolversDataAddsUp() throws IOException {
        var cheats = new TreeMap<>(Map.of(5, Behaviour.SILENT));
        var workshop = new Workshop(3, cheats, 2);
        workshop.run();
        try (var served = new ServedWorld(workshop.world(), folder)) {
            assertMatchesLedger(
                    served,
                    workshop.world(),
                    IntStream.range(1, Workshop.PEOPLE).boxed().toList());
            assertThat(reasons(served, 5)).containsExactly("MISSED_DEADLINE");
            assertThat(Stream.of(1, 2, 3, 4).flatMap(person -> reasons(served, person).stream()))
                    .contains("PROPOSER_PAY");
        }
    }

    @Test
    void http20ASeatThatCopiedAForcedErrorIsToldSo() throws IOException {
        World world = ChallengeCourt.played();
        try (var served = new ServedWorld(world, folder)) {
            assertMatchesLedger(served, world, OwnerDataWorkshop.WORKERS);
            assertThat(reasons(served, 4)).contains("COPIED_ERROR");
        }
    }

    @Test
    void http20AMarketsSalesAndPenaltiesCountAndItsRefundsDoNot() throws IOException {
        var sim = new SimulatedMarket(1, World.Faults.NONE);
        byte[] question = "a question".getBytes(UTF_8);
        sim.atFault.addAll(List.of(SimulatedMarket.CHEAP, SimulatedMarket.DEAR));
        var liar = sim.serve(
                SimulatedMarket.CHEAP, "0.001", (request, units, cancelled) -> new MarketModel.Output(request, 10));
        var buyer = sim.buyer("1");
        sim.file(SimulatedMarket.BUYER, sim.challenge(buyer.ask(question, 20).request()));
        liar.leave();
        sim.judge();
        var honest = sim.serve(SimulatedMarket.DEAR, "0.003", SimulatedMarket.HONEST);
        buyer.ask(question, 10);
        try (var served = new ServedWorld(sim.workshop.world, folder)) {
            assertThat(pending(served, SimulatedMarket.DEAR))
                    .as("ten units less the royalty and the fee")
                    .isEqualTo(Amount.parseTokens("0.02352").units());
            honest.close();
            sim.market.submit(SimulatedMarket.key(SimulatedMarket.BUYER), sim.ask(buyer.tab(), SimulatedMarket.DEAR));
            sim.workshop.until(() -> sim.state().pending().isEmpty());
            sim.finish();

            assertMatchesLedger(served, sim.workshop.world, List.of(SimulatedMarket.CHEAP, SimulatedMarket.DEAR));
            assertThat(reasons(served, SimulatedMarket.CHEAP)).containsExactly("CONVICTED", "MARKET_PAY", "SOLVER_PAY");
            assertThat(reasons(served, SimulatedMarket.DEAR))
                    .containsExactly("MARKET_PAY", "MISSED_REQUEST", "SOLVER_PAY");
            assertThat(reasons(served, SimulatedMarket.BUYER)).containsExactly("BOUNTY");
            assertThat(net(served.postings(new Identity(SimulatedMarket.BENEFICIARY))))
                    .isEqualTo(sim.total(SimulatedMarket.BENEFICIARY).units());
        }
    }

    @Test
    void http20JurorsAndTeamsArePenalisedExactlyWhatLeftTheirStakes() throws IOException {
        var suits = new Lawsuits(1);
        suits.run();
        assertThat(penalised(suits.world(), "juror")).contains("JUROR_PAY", "OUTVOTED_JUROR");
        var puzzles = new Puzzles(1);
        puzzles.run();
        assertThat(penalised(puzzles.world(), "team")).contains("PROBLEM_PAY", "WRONG_ANSWER");
    }

    /** Checks each account's penalties against its locks of this purpose and its validator stakes, and returns all reasons. */
    private Set<String> penalised(World world, String purpose) throws IOException {
        Set<String> reasons = new TreeSet<>();
        try (var served = new ServedWorld(world, folder.resolve(purpose))) {
            for (Identity who : world.genesis.allocations().keySet()) {
                Map<Long, String> purposes = new HashMap<>();
                BigInteger lost = BigInteger.ZERO;
                for (var event : world.host(world.account(who)).journal.stream()
                        .flatMap(stored -> stored.draft().events().stream())
                        .toList()) {
                    if (event instanceof AccountEvent.Locked locked) {
                        purposes.put(locked.lock(), locked.purpose());
                    } else if (event instanceof AccountEvent.Paid paid
                            && List.of(purpose, "committee").contains(purposes.getOrDefault(paid.lock(), ""))) {
                        lost = lost.subtract(paid.amount().units());
                    }
                }
                List<AccountPosting> postings = served.postings(who);
                assertThat(net(postings.stream()
                                .filter(AccountPosting::getPenalty)
                                .toList()))
                        .isEqualTo(lost);
                postings.forEach(posting -> reasons.add(posting.getReason()));
            }
        }
        return reasons;
    }

    private static final class Printing {
        @CommandLine.Mixin
        final OutputOptions output = new OutputOptions();
    }

    @Test
    void aSolverThatTrainsAndChecksPrintsOneEventWithItsWholePay() throws IOException {
        var printed = new StringWriter();
        var printing = new Printing();
        new CommandLine(printing).setOut(new PrintWriter(printed)).parseArgs("--json");
        Keys keys = new Keys() {
            @Override
            public List<String> names() {
                return List.of("solver");
            }

            @Override
            public SigningKey signer(String name) {
                return Workshop.key(1);
            }
        };
        var run = new OwnerDataWorkshop(1);
        run.scaling = Optional.of(new ScalingTerms(0, 0, false, true, Optional.empty(), Optional.empty(), 0, false));
        run.workers = List.of(2, 3, 4, 5, 6, 7);
        var jobs = List.of(new ParticipantConfig(Role.SOLVER, "solver", Stake.USUAL, Optional.empty()));
        run.start()
                .machine(1)
                .employ(engine -> new ProjectWork(
                                run.client(),
                                engine,
                                keys,
                                jobs,
                                Runnable::run,
                                new Console(new EventPrinter(printing.output), true))
                        .project(run.project()));
        run.finish().pass(5_000);

        assertThat(run.logged(run.project(), ProjectEvent.RoundSettled.class)
                        .get(0)
                        .earnings())
                .filteredOn(pay -> pay.member().identity().equals(OwnerDataWorkshop.identity(1)))
                .hasSizeGreaterThan(1);
        List<String> earned = printed.toString()
                .lines()
                .filter(line -> line.contains("\"earned\""))
                .toList();
        assertThat(earned).singleElement().asString().contains("\"project\":", "\"who\":", "\"role\":\"solver\"");
        assertThat(new ObjectMapper().readTree(earned.get(0)).get("amount").asDouble())
                .isCloseTo(0.98 * run.profit(1), Offset.offset(1e-9));
    }
}
