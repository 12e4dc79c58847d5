package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Identity;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.KnownVersions;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.Stage;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real engines and certifiers on virtual time: a committee of six on four machines, of which some sign late, falsely or not at all. */
class HeartbeatTest {
    private static final long MINUTE = 60_000;

    /** Not the law's day: the committee writes several entries in each minute that it waits. */
    private static final long PATIENCE_MILLIS = 60 * MINUTE;

    private static final Law LAW = KnownVersions.latest()
            .with(Parameter.HEARTBEAT, 90_000)
            .with(Parameter.CERTIFICATE_PAUSE, 5_000)
            .with(Parameter.BEACON_PATIENCE, PATIENCE_MILLIS);

    /** With such slow machines a round takes most of a minute, so that these are not over when the heartbeat stops. */
    private static final int ROUNDS = 6;

    private static final long TRAINING_MILLIS = 1_500;

    /** Seeds that 3 divides have no faults. */
    private final Workshop workshop = new Workshop(3, 1, Behaviour.HONEST, ROUNDS, TRAINING_MILLIS, LAW);

    private long certificates() {
        return workshop.committee().certification().number() - 1;
    }

    private void begin() {
        workshop.certify(0, 1, 2, 3);
        workshop.found();
        workshop.until(10 * MINUTE, () -> workshop.isFounded() && certificates() >= 2 && workshop.published() >= 1);
    }

    private void pass(long millis) {
        long end = workshop.world().nowMillis() + millis;
        while (workshop.world().step(end)) {
            // every step checks its invariants
        }
    }

    @Test
    @Tag("integration")
    @Tag("computing")
    void cert13WhileHalfOfTheStakeSignsNothingNoRoundBeginsAndNobodyPaysAndThenWorkGoesOnByItself() {
        signNothingFor(20 * MINUTE);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void cert13SoItIsAfterThreeDays() {
        signNothingFor(3 * 24 * 60 * MINUTE);
    }

    /** Half of the stake; those members still make beacons, so that rounds could go on. */
    private void signNothingFor(long millis) {
        begin();
        workshop.certify(1, 3);
        long last = certificates();
        workshop.until(LAW.get(Parameter.HEARTBEAT) + 2 * MINUTE, workshop::hasHalted);
        workshop.until(5 * MINUTE, () -> workshop.state().stage() instanceof Stage.Gathering);
        int published = workshop.published();
        pass(millis);
        assertThat(certificates()).as("one may have been signed already").isBetween(last, last + 1);
        assertThat(workshop.published()).isEqualTo(published).isLessThan(ROUNDS);
        assertThat(workshop.state().stage()).isInstanceOf(Stage.Gathering.class);

        workshop.certify(0, 1, 2, 3);
        workshop.until(60 * MINUTE, () -> workshop.state().stage() instanceof Stage.Complete);
        assertThat(workshop.published()).isEqualTo(ROUNDS);
        assertThat(workshop.honestPayOnlyForTheirOwnSilence()).isZero();
        assertThat(workshop.committee().members().values())
                .allSatisfy(member -> assertThat(member.stake()).isEqualTo(LAW.amount(Parameter.COMMITTEE_STAKE)));
    }

    /** Machines 1 and 3 have three of the six members, and a part of each role. */
    private void takeDownHalf(long millis) {
        workshop.machine(1).crash(millis);
        workshop.machine(3).crash(millis);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void cert13Comm09IfHalfOfTheStakeIsDownForEightHoursWorkHaltsAndTheRestGoesOnAloneAfterItsPatience() {
        goOnWithoutHalfFor(8 * 60 * MINUTE);
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void cert13Comm09ThreeDaysDownCostNoMoreThanEightHours() {
        goOnWithoutHalfFor(3 * 24 * 60 * MINUTE);
    }

    private void goOnWithoutHalfFor(long millis) {
        begin();
        workshop.until(5 * MINUTE, () -> workshop.state().stage() instanceof Stage.Funding);
        long back = workshop.world().nowMillis() + millis;
        takeDownHalf(back - workshop.world().nowMillis());
        int published = workshop.published();
        pass(LAW.get(Parameter.HEARTBEAT) + MINUTE);
        assertThat(workshop.hasHalted()).isTrue();
        long last = certificates();
        pass(PATIENCE_MILLIS - 5 * MINUTE);
        assertThat(certificates()).isEqualTo(last);
        assertThat(workshop.published()).isEqualTo(published);
        assertThat(workshop.committee().electorate()).hasSize(6);

        workshop.until(10 * MINUTE, () -> certificates() > last);
        assertThat(workshop.committee().electorate()).hasSize(3);
        workshop.until(6 * 60 * MINUTE, () -> workshop.published() > published);

        pass(back - workshop.world().nowMillis());
        workshop.until(60 * MINUTE, () -> workshop.state().stage() instanceof Stage.Complete);
        assertThat(workshop.honestPayOnlyForTheirOwnSilence())
                .as("who is down without a word pays for silence, and nobody is convicted")
                .isPositive();
        assertThat(workshop.committee().members().values())
                .as("COMM-12: a missed beacon costs nothing before the validators' first payout")
                .extracting(CommitteeState.Member::stake)
                .hasSize(6)
                .containsOnly(LAW.amount(Parameter.COMMITTEE_STAKE));
    }

    @Test
    @Tag("faults")
    @Tag("computing")
    void cert13WhileNobodyAsksForABeaconThoseWhoAreDownStillCountAndWorkWaitsForThem() {
        begin();
        workshop.certify(0, 2);
        workshop.until(
                10 * MINUTE, () -> workshop.hasHalted() && workshop.state().stage() instanceof Stage.Gathering);
        workshop.certify(0, 1, 2, 3);
        takeDownHalf(PATIENCE_MILLIS + 10 * MINUTE);
        long last = certificates();
        int published = workshop.published();
        pass(PATIENCE_MILLIS + 9 * MINUTE);
        assertThat(certificates()).isEqualTo(last);
        assertThat(workshop.published()).isEqualTo(published).isLessThan(ROUNDS);
        assertThat(workshop.committee().electorate()).hasSize(6);

        workshop.until(60 * MINUTE, () -> workshop.state().stage() instanceof Stage.Complete);
        assertThat(workshop.honestPayOnlyForTheirOwnSilence()).isZero();
    }

    /** Two of six are a third: the others are enough, wait for them once, and refuse what no key of theirs has signed. */
    @Test
    void cert06CertificatesAreMadeBesideLateAndFalseSignatures() {
        begin();
        workshop.certify(0, 1, 3);
        var refused = new AtomicInteger();
        forge(10, refused);
        long last = certificates();
        workshop.until(10 * MINUTE, () -> certificates() > last + 1);
        assertThat(refused).hasPositiveValue();
        SignedCertificate made = workshop.committee().certification().last().orElseThrow();
        List<Identity> signers = List.copyOf(made.signatures().keySet());
        assertThat(signers)
                .hasSizeGreaterThanOrEqualTo(4)
                .doesNotContain(Workshop.key(10).identity());
        workshop.certify(0, 1, 2, 3);
        workshop.until(
                10 * MINUTE,
                () -> workshop.committee()
                        .certification()
                        .last()
                        .orElseThrow()
                        .signatures()
                        .containsKey(Workshop.key(10).identity()));
        assertThat(workshop.hasHalted()).isFalse();
        assertThat(workshop.honestPayOnlyForTheirOwnSilence()).isZero();
        Amount stake = LAW.amount(Parameter.COMMITTEE_STAKE);
        assertThat(workshop.committee().members().values())
                .allSatisfy(member -> assertThat(member.stake()).isEqualTo(stake));
    }

    /** Signs each certificate with another key than the registered one. */
    private void forge(int person, AtomicInteger refused) {
        World world = workshop.world();
        world.after(1_000, () -> {
            Optional<Candidate> open =
                    workshop.committee().certification().open().filter(Candidate::agreed);
            if (open.isPresent()) {
                var key = DerivedKeys.chain(
                        Workshop.key(person), world.account(Workshop.key(person).identity()), 7);
                var id = open.get().certificate().id();
                var sign = new CommitteeCommand.Sign(id, Bytes.of(key.signDigest(id.toArray())));
                workshop.machine(person)
                        .client()
                        .submit(Workshop.key(person), world.committee(), sign)
                        .whenComplete((receipt, failure) -> {
                            if (failure != null
                                    && Causes.of(failure) instanceof RefusedException why
                                    && why.is(Code.BAD_SIGNATURE)) {
                                refused.incrementAndGet();
                            }
                        });
            }
            forge(person, refused);
        });
    }
}
