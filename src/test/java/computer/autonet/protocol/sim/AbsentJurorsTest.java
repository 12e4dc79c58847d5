package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Juror;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Panel;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialCommand;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What jurors that miss a vote lose at a court with a fee of 1 ATN and a bond of 50. Persons 1 to 3 are the jurors. */
class AbsentJurorsTest {
    private static final long PHASE = 60_000;
    private static final Hash SALT = Hash.digest("salt");

    @ParameterizedTest(name = "{4}")
    @CsvSource({
        "5, 2, 2, 950, version 5 takes the bond",
        "6, 2, 2, 990, a sleep costs ten fees",
        "6, 3, 2, 950, a hidden vote costs the bond",
        "5, 0, 0, 950, version 5 knows no outage",
        "6, 0, 0, 1000, an outage is free",
        "6, 3, 0, 1000, so is an outage between the two steps"
    })
    void stake10Stake11AnAbsentJurorPays(int version, int committing, int revealing, long left, String why) {
        var network = new ScriptedNetwork(1, version);
        World world = network.world;
        var terms = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(50), 1_000, PHASE, PHASE, 1_000, 0);
        ProcessId court = network.create(0, new CourtCommand.Found(PEOPLE.get(0), "fair", terms), Amount.ZERO);
        for (int juror = 1; juror <= 3; juror++) {
            network.send(
                    juror,
                    CourtCommand.lock(
                            court,
                            CourtCommand.Enlist.PURPOSE,
                            Amount.ofTokens(50),
                            world.nowMillis(),
                            new CourtCommand.Enlist("")));
        }
        var rulings = List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));
        var claim = new CourtCommand.Claim("Is it done?", "", List.of(), rulings, Amount.ZERO);
        network.send(
                0, CourtCommand.lock(court, CourtCommand.Claim.PURPOSE, Amount.ofTokens(3), world.nowMillis(), claim));
        Supplier<CourtState.Founded> state =
                () -> world.read(court, CourtState.Founded.class).orElseThrow();
        ProcessId trial = Tables.at(state.get().trials(), 1L).trial();

        reach(network, trial, TrialState.Stage.SEALING);
        for (int juror = 1; juror <= committing; juror++) {
            network.send(juror, trial, new TrialCommand.Seal(Panel.seal(trial, 0, PEOPLE.get(juror), 1, SALT)));
        }
        for (int juror = 1; juror <= revealing; juror++) {
            reach(network, trial, TrialState.Stage.OPENING);
            network.send(juror, trial, new TrialCommand.Reveal(1, SALT, Optional.empty()));
        }
        network.pass(10 * PHASE);

        assertThat(Tables.at(state.get().trials(), 1L).over()).isTrue();
        assertThat(network.total(3)).as(why).isEqualTo(Amount.ofTokens(left));
        Juror absent = Tables.at(state.get().jurors(), PEOPLE.get(3));
        assertThat(absent.stake()).isEqualTo(Amount.ofTokens(left - 950));
        assertThat(absent.risked()).isEqualTo(Amount.ZERO);
        new MoneyInvariants(world).assertPaymentsCovered(court);
        world.all().forEach(Host::verify);
    }

    private static void reach(ScriptedNetwork network, ProcessId trial, TrialState.Stage stage) {
        for (int turn = 0;
                network.world.read(trial, TrialState.Opened.class).orElseThrow().stage() != stage;
                turn++) {
            assertThat(turn).as("turns until %s", stage).isLessThan(1_000);
            network.parties.subList(4, 6).forEach(validator -> validator.sit(true));
            network.pass(500);
        }
    }
}
