package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Kind;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.v1.AccountPosting;
import java.io.IOException;
import java.nio.file.Path;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the fees reach the validators, and what a missed beacon costs. Validators 0 to 2 stake 1,000 ATN each, and 3 stakes 500. */
class ValidatorPayTest {
    private static final Offset<Double> ROUNDING = within(1e-6);
    private static final int[] ALL = {0, 1, 2, 3};
    private static final int[] WITHOUT_3 = {0, 1, 2};

    private static ScriptedValidators validators(Law law) {
        var validators = new ScriptedValidators(1, law, 1_000, 1_000, 1_000, 500);
        validators.payday(ALL);
        return validators;
    }

    private final ScriptedValidators network = validators(KnownVersions.latest());

    private long entriesOfTheFeeAccount() {
        World world = network.world;
        return world.host(world.owned(Kind.ACCOUNT, NetworkFee.collector(world.genesis)))
                .journal
                .size();
    }

    @Test
    void fee04Fee05AllFeesAreDividedByStakeOnceTheIntervalHasPassed(@TempDir Path folder) throws IOException {
        network.collect(7);
        network.checkpoint(ALL);
        assertThat(network.gain(0)).isZero();

        network.payday(ALL);
        assertThat(network.gain(0)).isCloseTo(2, ROUNDING);
        assertThat(network.gain(3)).isCloseTo(1, ROUNDING);
        assertThat(network.total(NetworkFee.collector(network.world.genesis))).isZero();
        network.world.all().forEach(Host::verify);
        try (var served = new ServedWorld(network.world, folder)) {
            assertThat(served.postings(network.identity(3)))
                    .extracting(AccountPosting::getReason)
                    .containsExactly("VALIDATOR_PAY");
        }
    }

    @Test
    void fee04AValidatorIsPaidOnlyForTheCheckpointsThatItApproved() {
        network.collect(28);
        for (int i = 0; i < 3; i++) {
            network.checkpoint(WITHOUT_3);
        }
        network.payday(ALL);
        assertThat(network.gain(3)).as("a seventh of one checkpoint in four").isCloseTo(1, ROUNDING);
        assertThat(network.gain(0)).isCloseTo(9, ROUNDING);
    }

    @Test
    void fee04AValidatorThatLeavesIsPaidForItsWork() {
        network.collect(14);
        network.checkpoint(ALL);
        network.send(3, network.world.committee(), new CommitteeCommand.Leave());
        network.payday(WITHOUT_3);
        assertThat(network.gain(3)).isCloseTo(1, ROUNDING);
    }

    @Test
    void fee03OnlyAPeriodWithFeesWritesToTheAccount() {
        network.collect(1);
        network.collect(6);
        network.payday(ALL);
        assertThat(entriesOfTheFeeAccount()).as("two credits and a payout").isEqualTo(3);
        network.payday(ALL);
        network.payday(ALL);
        assertThat(entriesOfTheFeeAccount()).isEqualTo(3);

        network.collect(7);
        network.payday(ALL);
        assertThat(network.gain(3)).isCloseTo(2, ROUNDING);
    }

    @Test
    void fee05NothingIsLostOrPaidTwiceWhileHostsCrashAndMessagesGetLost() {
        for (int period = 0; period < 20; period++) {
            network.collect(7);
            network.pass(ScriptedValidators.HOUR);
            network.checkpoint(() -> network.world.disturb(World.Faults.MANY), ALL);
            network.pass(120_000);
            network.world.calm();
            network.pass(120_000);
        }
        assertThat(network.gain(3)).isCloseTo(20, ROUNDING);
        network.world.all().forEach(Host::verify);
    }

    @Test
    void fee03ANetworkThatEnactsVersion6PaysOutAlsoWhatTheAccountHeldBefore() {
        ScriptedValidators old = validators(KnownVersions.latest().with(Parameter.RULES_VERSION, 5));
        old.collect(7);
        old.payday(ALL);
        assertThat(old.gain(3)).isZero();
        assertThat(old.state().pay()).isEmpty();

        Enactment.of(old.world, old.buyer, Parameter.RULES_VERSION, 6);
        old.collect(7);
        old.checkpoint(ALL);
        assertThat(old.gain(3)).isCloseTo(2, ROUNDING);
        old.world.all().forEach(Host::verify);
    }

    @Test
    void comm12AMissedBeaconCostsThePayForOneCheckpointAndGoesToTheTreasury(@TempDir Path folder) throws IOException {
        network.collect(14);
        network.checkpoint(ALL);
        network.payday(ALL);
        network.beacon(WITHOUT_3);
        assertThat(network.gain(3)).as("paid 2 ATN for two checkpoints").isCloseTo(1, ROUNDING);
        assertThat(network.total(network.world.genesis.treasury().address())).isCloseTo(1, ROUNDING);
        try (var served = new ServedWorld(network.world, folder)) {
            assertThat(served.postings(network.identity(3)))
                    .extracting(AccountPosting::getReason)
                    .containsExactly("VALIDATOR_PAY", "MISSED_BEACON");
        }
    }

    @Test
    void comm12TheFineStaysWithinTheSilenceCharge() {
        network.collect(700);
        network.payday(ALL);
        network.beacon(WITHOUT_3);
        assertThat(network.gain(3)).isCloseTo(100 - 5, ROUNDING);
    }

    @Test
    void comm12NobodyIsFinedBeforeTheFirstPayoutOrInAnOutage() {
        network.beacon(WITHOUT_3);
        network.collect(30);
        network.payday(WITHOUT_3);
        network.beacon(0);
        network.contribute(0, 1);
        assertThat(network.state().collection()).isEmpty();
        assertThat(network.total(network.world.genesis.treasury().address())).isZero();
    }

    @Test
    void comm12ASleeperIsNotFinedForANewcomersBeacon() {
        network.beacon(ALL);
        network.collect(7);
        network.payday(ALL);
        network.enrol(4, 500);
        network.checkpoint(WITHOUT_3);
        assertThat(network.state().electorate()).doesNotContain(network.identity(3));
        assertThat(network.gain(3)).isCloseTo(1, ROUNDING);
    }

    @Test
    void comm13ANewcomerIsPaidAlthoughNoProcessNeedsABeacon() {
        network.beacon(ALL);
        network.enrol(4, 500);
        network.checkpoint(ALL);
        network.payday(ALL);
        assertThat(network.state().electorate()).contains(network.identity(4));

        network.collect(8);
        long epoch = network.state().epoch();
        network.payday(0, 1, 2, 3, 4);
        assertThat(network.gain(4)).isCloseTo(1, ROUNDING);
        assertThat(network.state().epoch()).as("no further beacon").isEqualTo(epoch);
    }
}
