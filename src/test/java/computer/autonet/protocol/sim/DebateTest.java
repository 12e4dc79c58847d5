package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.protocol.proposal.ProposalState;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Organisations decide and pay as their members want, whatever fails meanwhile. */
@Tag("faults")
@Tag("computing")
class DebateTest {
    private static final int SEEDS = 10;

    @Test
    void whatMembersDecideHappensOnceAndCanBeCountedAgain() {
        long done = 0;
        Set<ProposalState.Ending> endings = EnumSet.noneOf(ProposalState.Ending.class);
        for (int seed = 1; seed <= SEEDS; seed++) {
            var debate = new Debate(seed);
            try {
                debate.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("seed " + seed, e);
            }
            done += debate.done();
            debate.world().all().forEach(host -> {
                if (host.domain() instanceof ProposalState.Closed closed) {
                    endings.add(closed.ending());
                }
            });
        }
        assertThat(done).as("measures that took effect").isGreaterThan(SEEDS);
        assertThat(endings).containsExactlyInAnyOrder(ProposalState.Ending.values());
    }
}
