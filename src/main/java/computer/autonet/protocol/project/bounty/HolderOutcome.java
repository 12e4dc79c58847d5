package computer.autonet.protocol.project.bounty;

import computer.autonet.base.Identity;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFit;
import computer.autonet.protocol.task.TaskResult;

/** Why a holder was or was not paid in a round of a bounty (BOUNTY-08). */
public enum HolderOutcome {
    WEIGHTED("its update removed part of the loss"),
    REDUNDANT("its update helped alone, but added nothing to the others"),
    NO_GAIN("the combined updates did not lower the loss by more than chance"),
    INSIGNIFICANT("its update did not help on the test rows by more than chance"),
    WITHHELD("it withheld its update, as a worker does if the update does not help on the test rows"),
    MISSED("it missed a deadline or sent an unreadable update, and was charged for that");

    private final String meaning;

    HolderOutcome(String meaning) {
        this.meaning = meaning;
    }

    /** The reason as a clause about the holder. */
    public String meaning() {
        return meaning;
    }

    static HolderOutcome of(Identity holder, TaskResult result, BountyFit fit) {
        if (fit.weights().containsKey(holder)) {
            return WEIGHTED;
        }
        if (fit.redundant().contains(holder)) {
            return fit.weights().isEmpty() ? NO_GAIN : REDUNDANT;
        }
        if (result.rejected().contains(holder)) {
            return INSIGNIFICANT;
        }
        return result.silent().contains(new MemberKey(Role.SOLVER, holder)) ? MISSED : WITHHELD;
    }
}
