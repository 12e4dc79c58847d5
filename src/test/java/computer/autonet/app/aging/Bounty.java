package computer.autonet.app.aging;

import static computer.autonet.app.aging.AgingNetwork.OWNER;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.project.bounty.HolderPay;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.service.work.ListedColumns;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.service.work.StakeReturn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * One bounty for boosted trees. The owner runs the proposer of {@code train --bounty}, and each holder the parts of {@code worker --project
 * --data --keep-data-private}. The network's {@code --auto} workers coordinate and aggregate.
 */
final class Bounty {
    private static final int HOLDERS = 2;
    private static final int ROUNDS = 2;
    private static final int COORDINATORS = 3;
    private static final int ATTEMPTS = 3;
    private static final int STEPS = 8;
    private static final int ROWS = 200;
    private static final Amount OFFER = Amount.ofTokens(100);
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();

    private final AgingNetwork network;
    private final AgingLedger ledger;
    private final EncodedExamples testRows;
    private final BountyRecipe recipe;
    private final List<Program> programs = new ArrayList<>();

    /** Whether the last holder falls asleep when round 1 begins, until the bounty is complete. */
    boolean holderSleeps;

    /** Reads new test rows. The first bounty also brings the holders into the network. */
    Bounty(AgingNetwork network) throws IOException {
        this.network = network;
        ledger = network.ledger;
        while (network.holders.size() < HOLDERS) {
            network.inviteHolder();
        }
        long seed = ledger.random.nextLong();
        var choice = new ModelDesigner.Choice(Optional.of("trees"), 0, Optional.empty(), seed, List.of());
        var selection = new ModelSelection(choice, Set.of(), ModelSelection.ProjectKind.BOUNTY, line -> {});
        try (var importer = new DataImporter(ReadOptions.labelled(PointTable.LABEL), line -> {})) {
            DataAnalysis analysis = selection.analyze(importer, table("test-rows"));
            testRows = importer.whole(analysis);
            recipe = BountyRecipe.of(
                    selection.create(analysis, testRows, testRows.count()),
                    false,
                    testRows,
                    HOLDERS,
                    ROUNDS,
                    OptionalInt.of(STEPS),
                    OptionalInt.empty(),
                    seed);
        }
    }

    private Path table(String name) throws IOException {
        return PointTable.write(network.folder.resolve(name + ".csv"), ROWS, ledger.random)
                .file();
    }

    /** @param cancels whether the owner closes it while the holders train for round 1 */
    JobOutcome run(boolean cancels) throws IOException {
        var payments = new JobPayments(network);
        var owner = new Program(WorkerDisk.empty().work(), (who, role, event) -> {
            if (event instanceof WorkEvent.Failed failed) {
                ledger.audit.violation("the owner of a bounty gave up: " + failed.what());
            }
        });
        ProcessId id = create(owner);
        owner.engine
                .withoutSpeedTest()
                .proposer(OWNER, id, Stake.USUAL, SlicedHoldout.forBounty(testRows, ROUNDS), Duties.OWED);
        List<Runnable> endings = new ArrayList<>();
        for (WorkerMachine holder : network.holders) {
            endings.add(join(holder, id));
        }
        long bytes = 0;
        if (cancels) {
            network.until("round 1 of " + id, id, state -> state.stage() instanceof Stage.Running);
            bytes = CancelledProject.close(network, id);
        }

        ProjectState.Founded end = holderSleeps ? finishWithSleeper(id) : network.finish(id);
        owner.await(owner.client.submit(OWNER, id, new ProjectCommand.Leave(Role.PROPOSER)));
        endings.forEach(Runnable::run);
        for (Program program : programs) {
            bytes += program.end();
        }
        assertThat(end.settledRound()).as("final rounds of %s", id).isEqualTo(cancels ? 1 : ROUNDS);
        assertImproved(id, end);
        assertPaid(id, end, payments);
        return new JobOutcome(cancels ? "cancelled bounties" : "bounties", id, bytes);
    }

    private ProjectState.Founded finishWithSleeper(ProcessId id) {
        Identity sleeper = network.holders.get(HOLDERS - 1).key.identity();
        AgingClock clock = programs.get(programs.size() - 1).clock;
        network.until("round 1 of " + id, id, state -> state.stage() instanceof Stage.Running);
        ledger.audit.count("holders asleep in a round");
        ledger.audit.crashed(sleeper);
        clock.suspend();
        ProjectState.Founded end = network.finish(id);
        clock.resume();
        ledger.audit.recovered(sleeper);
        return end;
    }

    /** Only creates it, so that it waits for holders with its whole budget. */
    ProcessId post() {
        var owner = new Program(WorkerDisk.empty().work(), (who, role, event) -> {});
        ProcessId id = create(owner);
        owner.end();
        return id;
    }

    private ProcessId create(Program owner) {
        var listed = ListedColumns.of(Preprocessing.from(recipe.initial().preprocessing()));
        ProjectTerms terms = ProjectTerms.withBounty(
                "bounty",
                recipe.plan().toRecipe(),
                recipe.initial().id(),
                ROUNDS,
                HOLDERS,
                COORDINATORS,
                ATTEMPTS,
                PhaseTimes.each(MINUTE),
                Aggregation.APPEND,
                Optional.empty(),
                new BountyTerms(OFFER, HOLDERS, MINUTE, listed.label(), listed.columns(), Optional.empty()));
        recipe.initial().blobs().forEach(blob -> owner.await(owner.client.putBlob(OWNER, blob)));
        var create = new AccountCommand.Create(
                new ProjectCommand.Found(OWNER.identity(), terms),
                ProjectBudget.needed(terms, ledger.genesis.law()),
                Asset.ATN);
        ProcessId id = owner.await(owner.client.submit(OWNER, ledger.account(OWNER.identity()), create))
                .created()
                .get(0);
        network.until("the creation of " + id, id, state -> true);
        return id;
    }

    /** Starts a holder with new rows. Returns what its command does once the bounty is complete. */
    private Runnable join(WorkerMachine holder, ProcessId id) throws IOException {
        var data = new ParticipantConfig.Data(table(holder.name).toString(), 1, 0, 1, "iid", false, true);
        var job = new ParticipantConfig(Role.SOLVER, holder.name, Stake.USUAL, Optional.of(data));
        var program = new Program(holder.disk().work(), (who, role, event) -> holder.heard(event));
        var work =
                new ProjectWork(program.client, program.engine, holder, List.of(job), program.clock, holder.console());
        work.project(id);
        return () -> {
            new StakeReturn(program.client, holder.key, holder.name, Role.SOLVER, holder.console())
                    .finish(id, network.project(id));
            work.close();
        };
    }

    private void assertImproved(ProcessId id, ProjectState.Founded end) {
        TrainableModel model = recipe.initial().open(1);
        Parameters result = Parameters.decode(Tables.at(ledger.blobs, end.base().hash()));
        double start = model.evaluate(recipe.initial().parameters().toArray(), testRows)
                .loss();
        assertThat(model.evaluate(result.toArray(), testRows).loss())
                .as("test loss of %s", id)
                .isLessThan(0.9 * start);
    }

    /** BOUNTY-05, BOUNTY-06. A holder may earn nothing, if its update adds nothing to the other's. */
    private void assertPaid(ProcessId id, ProjectState.Founded end, JobPayments payments) {
        BountyStatus status = BountyStatus.of(end).orElseThrow();
        assertThat(network.holders.subList(0, holderSleeps ? HOLDERS - 1 : HOLDERS))
                .allSatisfy(holder -> assertThat(status.roundsWorkedBy(holder.key.identity()))
                        .as("rounds of %s in %s", holder.name, id)
                        .isEqualTo(end.models().size()));
        Map<Identity, Amount> awards = status.rounds().stream()
                .flatMap(round -> round.holders().stream())
                .filter(pay -> !pay.amount().isZero())
                .collect(Collectors.toMap(HolderPay::holder, HolderPay::amount, Amount::plus));
        Map<Identity, Amount> earnings = payments.earnings(id);
        assertThat(awards).as("awards of %s", id).isNotEmpty();
        assertThat(earnings).as("earnings in %s", id).containsAllEntriesOf(awards);
        assertThat(status.remainder()).as("refund of %s", id).isGreaterThan(Amount.ZERO);
        assertThat(payments.assertSettled(id, earnings).minus(status.awarded()))
                .as("fees of %s", id)
                .isGreaterThan(Amount.ZERO)
                .isLessThanOrEqualTo(end.terms().reward().share(end.models().size(), 1));
    }

    /** The model that the bounty has published last, as a market can sell it. */
    MarketFunction.Model result(ProcessId id) {
        return new MarketFunction.Model(
                recipe.initial().manifest(), Optional.of(network.project(id).base()));
    }

    /** The connection and engine of one command. */
    private final class Program {
        final AgingClock clock = new AgingClock(ledger);
        final InstantGateway gateway = new InstantGateway(ledger, clock);
        final NetworkClient client = new NetworkClient(gateway.api(), Witness.NONE, clock);
        final WorkEngine engine;

        Program(WorkStore store, WorkListener listener) {
            engine = new WorkEngine(
                    client, VirtualTrainer.of(network.trainer(), clock), store, clock, () -> true, listener);
            programs.add(this);
        }

        <T> T await(CompletionStage<T> answer) {
            return clock.await(answer.toCompletableFuture());
        }

        /** Returns its traffic. */
        long end() {
            engine.close();
            clock.stop();
            gateway.disconnect();
            return gateway.bytes();
        }
    }
}
