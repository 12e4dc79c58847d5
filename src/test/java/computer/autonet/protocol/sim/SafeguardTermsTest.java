package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.OwnerDataWorkshop.SOLVERS;
import static computer.autonet.protocol.sim.OwnerDataWorkshop.identity;
import static computer.autonet.protocol.sim.Workshop.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Town;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Safeguards;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which safeguards a project can have, and what a consortium earns. */
class SafeguardTermsTest {
    private static final Law LAW = KnownVersions.latest();

    private static ProjectTerms terms(boolean privateData) {
        return new ProjectTerms(
                "stripes",
                new TrainingPlan(Town.MODEL, 7, 24, 16, 500_000, 2).toRecipe(),
                BlobId.of(new byte[0]),
                1,
                Amount.ofTokens(30),
                3,
                3,
                1,
                List.of(),
                1,
                PhaseTimes.each(60_000),
                privateData);
    }

    private static Safeguards consortium(List<Integer> members) {
        return new Safeguards(false, Aggregation.FEDAVG, Optional.empty(), OwnerDataWorkshop.identities(members));
    }

    private static Safeguards court(Kind kind, long window, boolean openData) {
        return new Safeguards(
                false,
                Aggregation.FEDAVG,
                Optional.of(new ChallengeTerms(new ProcessId(kind, Hash.digest("court")), window, openData)),
                List.of());
    }

    private static String refusal(boolean privateData, Safeguards safeguards) {
        return terms(privateData).with(safeguards).unfit(LAW).orElseThrow().detail();
    }

    @Test
    void chal01UnderVersion1TheDefaultsAddNoTermsAndOthersSayHowToUpgrade() {
        assertThat(terms(false).with(Safeguards.usual(Law.FIRST, false))).isEqualTo(terms(false));
        assertThat(terms(false)
                        .with(Safeguards.usual(LAW, false))
                        .unfit(Law.FIRST)
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=2");
    }

    @Test
    void chal01TermsThatCannotWorkAreRefused() {
        assertThat(refusal(true, Safeguards.usual(LAW, false))).contains("need replay");
        assertThat(refusal(false, consortium(SOLVERS))).contains("only to private data");
        assertThat(refusal(true, consortium(List.of(1, 2, 2)))).contains("2 different members");
        assertThat(refusal(false, court(Kind.TASK, 60_000, false))).contains("not a court");
        assertThat(refusal(false, court(Kind.COURT, Long.MAX_VALUE, false))).contains("window");
        assertThat(refusal(true, court(Kind.COURT, 60_000, true))).contains("open data");
        assertThat(refusal(false, new Safeguards(false, Aggregation.MULTI_KRUM, Optional.empty(), List.of())))
                .contains("among 3 updates");
        assertThat(refusal(false, new Safeguards(false, Aggregation.APPEND, Optional.empty(), List.of())))
                .contains("owner-supplied data");
    }

    @Test
    void reward07MembersEarnAFixedShareForEachAcceptedUpdateAndNobodyElseSolves() {
        var workshop = new OwnerDataWorkshop(1);
        workshop.solverData = true;
        workshop.privateData = true;
        workshop.rounds = 3;
        workshop.safeguards = consortium(SOLVERS);
        workshop.duties.put(3, Behaviour.SIGNFLIP);
        workshop.start();
        workshop.await(workshop.client()
                .submit(
                        key(8),
                        workshop.world.account(identity(8)),
                        ProjectCommand.Join.stake(
                                workshop.project(), Role.SOLVER, Amount.ofTokens(100), workshop.world.nowMillis())));
        workshop.finish();
        assertThat(workshop.profit(1)).isCloseTo(3 * 6, within(1e-6));
        assertThat(workshop.profit(3)).isZero();
        assertThat(workshop.state().roster()).doesNotContainKey(new MemberKey(Role.SOLVER, identity(8)));
    }
}
