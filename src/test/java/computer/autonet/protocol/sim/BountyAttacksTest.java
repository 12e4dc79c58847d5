package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the table of attacks in docs/spec/bounty.md, and runs bounties under faults. */
@Tag("faults")
@Tag("computing")
class BountyAttacksTest {
    private static final int SEEDS = 10;

    /** Means over the seeds; the pair is the second and third holder. */
    private record Result(double holders, double pair, double disclosed) {}

    private static Result measure(String name, Consumer<SimulatedBounty> play) {
        return measure(name, seed -> new SimulatedBounty(seed, 4), play);
    }

    private static Result measure(String name, LongFunction<SimulatedBounty> offer, Consumer<SimulatedBounty> play) {
        double holders = 0;
        double pair = 0;
        double disclosed = 0;
        for (long seed = 101; seed <= 100 + SEEDS; seed++) {
            SimulatedBounty sim = offer.apply(seed);
            play.accept(sim);
            sim.finish();
            holders += sim.gain(sim.holders) / SEEDS;
            pair += sim.gain(sim.holders.subList(1, 3)) / SEEDS;
            disclosed += (double) sim.disclosed() / SEEDS;
        }
        System.out.printf(Locale.ROOT, "| %s | %.0f | %.0f | %.1f |%n", name, holders, pair, disclosed);
        return new Result(holders, pair, disclosed);
    }

    private static Result falseLabels(double share) {
        return measure("false labels: " + share, sim -> {
            sim.table.falsify(share);
            sim.resumes = true;
            sim.start();
        });
    }

    @Test
    void falseLabelsDiscloseFewUpdatesButPartlyFalseOnesBuyThemCheaply() {
        assertThat(falseLabels(1).disclosed()).isLessThan(2);
        assertThat(falseLabels(0.5).holders()).isBetween(50.0, 300.0);
    }

    @Test
    void anOverstatedFloorBuysUpdatesForNothingFromHoldersThatDoNotCheckIt() {
        Result low = floor(0.4);
        Result high = floor(0.6);
        Result highest = floor(0.999);

        assertThat(high.holders()).isPositive().isLessThan(0.6 * low.holders());
        assertThat(highest.holders()).isZero();
        assertThat(highest.disclosed()).isEqualTo(low.disclosed());
    }

    private static Result floor(double share) {
        return measure("floor: " + share, seed -> SimulatedBounty.withFloor(seed, 4, share), SimulatedBounty::start);
    }

    @Test
    void anOwnerThatSolvesUnderAnotherIdentityTakesTheBounty() {
        Result result = measure("owner solves", sim -> {
            sim.solvers.put(sim.outsiders.get(0), sim.table::memorize);
            sim.start();
        });
        assertThat(result.holders()).isLessThan(10);
    }

    @Test
    void anOwnerThatKeepsItsTestRowsGetsNoUpdate() {
        Result result = measure("no test rows", sim -> {
            sim.revealsTestRows = false;
            sim.start().until(() -> sim.state().stage() instanceof Stage.Paused);
            sim.close();
        });
        assertThat(result.disclosed()).isZero();
    }

    @Test
    void cancellingAvoidsPaymentOnlyWithTheHelpOfCoordinators() {
        assertThat(cancel(0).holders()).isGreaterThan(500);
        assertThat(cancel(2).holders()).isZero();
    }

    private static Result cancel(int silentSeats) {
        return measure("cancels with " + silentSeats + " seats", sim -> {
            sim.silent.addAll(sim.seats.subList(0, silentSeats));
            sim.start().until(() -> sim.disclosed() > 0);
            sim.owner.act(sim.id, new ProjectCommand.Leave(Role.PROPOSER));
            sim.close();
        });
    }

    @Test
    void twoColludingHoldersShiftLittlePay() {
        Result honest = measure("honest", SimulatedBounty::start);
        Result pooled = measure("pooled rows", sim -> {
            sim.holders.subList(1, 3).forEach(holder -> sim.solvers.put(holder, base -> sim.table.train(base, 1, 2)));
            sim.start();
        });
        Result mirrored = measure("opposite noise", sim -> {
            double[] noise = sim.table.noise(BountyTable.ROWS);
            sim.solvers.put(sim.holders.get(1), base -> BountyTable.add(sim.table.train(base, 1, 1), 1, noise));
            sim.solvers.put(sim.holders.get(2), base -> BountyTable.add(sim.table.train(base, 2, 2), -1, noise));
            sim.start();
        });
        assertThat(List.of(pooled, mirrored)).allSatisfy(colluding -> {
            assertThat(colluding.pair()).isLessThan(1.3 * honest.pair());
            assertThat(colluding.holders()).isLessThan(1.05 * honest.holders());
        });
    }

    @Test
    void crashesAndLostMessagesPayNothingTwice() {
        Result result = measure("faults", sim -> sim.start().world.disturb(World.Faults.MANY));
        assertThat(result.holders()).isBetween(500.0, 800.0);
    }
}
