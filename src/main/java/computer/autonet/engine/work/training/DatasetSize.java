package computer.autonet.engine.work.training;

import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;

/**
 * The size of an owner's data set, from which a participant estimates its work beyond the training steps (OWNED-13).
 *
 * @param shard examples in the largest shard
 * @param validation examples in the validation shard
 */
public record DatasetSize(int shard, int validation) {
    public static final DatasetSize NONE = new DatasetSize(0, 0);

    /** Multiply-adds per millisecond that are assumed of any machine: a fraction of what one core does. */
    private static final long FORWARD_SPEED = 5_000_000;

    /**
     * The time for a round's forward passes. A frozen encoder makes one over each shard, which timed steps do not show. A seat may
     * also validate the base, each update and two averages (OWNED-15).
     */
    public long forwardMillis(ProjectTerms terms, Role role) {
        long examples =
                role == Role.SOLVER ? shard : (long) terms.solvers() * shard + (terms.solvers() + 3L) * validation;

        return (long) ((double) examples * terms.recipe().forwardCost() / FORWARD_SPEED);
    }
}
