package computer.autonet.service.work;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.OpenProjects;
import computer.autonet.protocol.project.ProjectStaffing;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import java.nio.ByteBuffer;

/**
 * Decides whether and when a worker stakes in a project that others join too (JOIN-12). A roster of one party's keys looks like an
 * honest one, so every worker that stays away raises that party's share. Coordinators, whose majority can slash, therefore always
 * join. Other roles thin out only in a crowd, by secret tickets: a public order could be searched for keys that rank first.
 *
 * @param value uniform from 0 to 1; a low one wins
 */
public record RosterTicket(Role role, double value) {
    private static final double CHANCE = 1.0 / 3;

    /** Up to this many owners deter nobody, because a lottery among few workers may have no winner. */
    private static final long SMALL_ROSTER = 16;

    /** The same after a restart. */
    public static RosterTicket of(SigningKey key, ProcessId project, Role role) {
        int bits = ByteBuffer.wrap(
                        key.salt(project, 0, "roster-" + role.label()).toArray())
                .getInt();
        return new RosterTicket(role, Math.scalb((double) Integer.toUnsignedLong(bits), -Integer.SIZE));
    }

    private boolean wins() {
        return role == Role.COORDINATOR || value < CHANCE;
    }

    /** Spreads the other workers over the first half of the joining time, so that each sees the earlier stakes. */
    boolean isDue(ProjectState.Founded project, long nowMillis, long timeDivisor) {
        long length = project.terms().joiningTime(timeDivisor).toMillis();
        return wins()
                || !project.stage().isJoiningTime()
                || nowMillis >= project.stage().deadlineMillis() - length + (long) (value * length / 2);
    }

    /**
     * Whether to stake. Twice the places and one more suffice for checkers, a recheck and an appeal.
     *
     * @param arriving this machine's other participants of the role that are about to stake
     * @param firstOfSeveral whether this machine has several participants of the role, and none in the project
     */
    public boolean joins(ProjectState.Founded project, long arriving, boolean firstOfSeveral, Law law) {
        return wins()
                || firstOfSeveral
                || !RulesFeature.STAKE_REUSE.isEnacted(law)
                || !OpenProjects.isCandidate(project)
                || project.eligible(role, law).owners() + arriving
                        <= Math.max(SMALL_ROSTER, 2L * new ProjectStaffing(project).places(role))
                || isFailing(project, law);
    }

    /** Whether the members have forged, have failed at the current round, or cannot open it although no role is short. */
    private static boolean isFailing(ProjectState.Founded project, Law law) {
        boolean stuck = project.stage().equals(Stage.Gathering.MEMBERS)
                && project.nonFinal().pending().isEmpty()
                && new ProjectStaffing(project).missing(law).isEmpty();
        return stuck || project.attempt() > 1 || !project.nonFinal().withdrawn().isEmpty();
    }
}
