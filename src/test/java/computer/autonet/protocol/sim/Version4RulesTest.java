package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static computer.autonet.protocol.sim.ScriptedProject.TRAINING_MILLIS;
import static computer.autonet.protocol.sim.ScriptedProject.terms;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.AwardLock;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.task.Quorum;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.testkit.People;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Decisions of rules version 4 in whole networks, which can be recorded. */
class Version4RulesTest {
    /** A WebAssembly module whose {@code handle} returns an empty reply. */
    private static final byte[] MODULE = HexFormat.of()
            .parseHex("0061736d01000000010c0260017f017f60027f7f017e03030200010503010001"
                    + "071b03066d656d6f7279020005616c6c6f6300000668616e646c6500010a0c0205004180080b040042000b");

    private static ScalingTerms withVotingTime(long millis) {
        return new ScalingTerms(
                0, 0, false, true, Optional.of(new Quorum(1_000, TRAINING_MILLIS, millis)), Optional.empty(), 0, false);
    }

    @Test
    void prog25AProgramKeepsRunningAfterItsOldAnswersAreRemoved() {
        var network = new KernelNetwork(List.of(People.ALICE), Law.FIRST.with(Parameter.RULES_VERSION, 4));
        network.blobs.put(BlobId.of(MODULE), MODULE);
        List<Tag> tags = List.of(
                new Tag("Data-Protocol", "ao"),
                new Tag("Type", "Process"),
                new Tag("Module", ProgramState.text(BlobId.of(MODULE).hash())),
                new Tag("Cron-Interval", "1-second"));
        Bytes spawn = DataItem.sign(People.ALICE, Optional.empty(), Optional.empty(), tags, Bytes.EMPTY)
                .raw();
        ProcessId program = ((MessageCodec.Accepted) MessageCodec.parse(spawn)).target(network.genesis.networkId());
        network.offer(spawn);

        network.elapse(299_000);

        assertThat(network.state(program, ProgramState.class).answers())
                .as("300 computations, less 128")
                .hasSize(172);
    }

    @Test
    void quorum07ASlowSeatIsPaidOnlyIfTheVotingTimeCoversIt() {
        for (long votingMillis : List.of(0L, TRAINING_MILLIS)) {
            var project = ScriptedProject.atVersion4(1, terms(1, 2, withVotingTime(votingMillis), 0, REWARD), 3, 3);
            ScriptedMember slow = project.coordinators.get(0);
            slow.voteMillis = TRAINING_MILLIS;

            assertThat(project.start().finish().gain(slow.party) > 0).isEqualTo(votingMillis > 0);
        }
    }

    @Test
    void stake09AnAwardFromAReusedStakeStaysLocked() {
        ScriptedProject second = ScriptedProject.withRealLockTimes(1, terms(1, 3), 3, 3)
                .start()
                .finish()
                .next();
        ScriptedMember forger = second.solvers.get(0);
        forger.conduct = ScriptedMember.Conduct.FORGES;

        assertThat(second.start().finish().slashed()).containsExactly(forger.key);
        assertThat(second.world.all().stream()
                        .flatMap(host -> second.world.read(host.id, AccountState.class).stream())
                        .flatMap(account -> account.locks().values().stream()))
                .anyMatch(AwardLock::isAward);
    }

    @Test
    void coord06EnlistingForTheNextProjectDropsTheBondsOfTheLast() {
        ScriptedProject first = ScriptedProject.withRealLockTimes(1, terms(1, 2, ScalingTerms.NONE, 0, REWARD), 2, 3)
                .start()
                .finish();
        ProcessId seat = first.world.owned(
                Kind.COORDINATOR, first.coordinators.get(0).key.identity().address());
        assertThat(first.world.read(seat, CoordinatorState.class).orElseThrow().bonds())
                .containsOnlyKeys(first.id);

        first.next().start();

        assertThat(first.world.read(seat, CoordinatorState.class).orElseThrow().bonds())
                .isEmpty();
    }
}
