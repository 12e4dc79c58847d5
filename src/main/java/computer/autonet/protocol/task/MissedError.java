package computer.autonet.protocol.task;

import computer.autonet.base.Identity;

/** A seat whose vote copied a solver's forced error, and so cannot have come from a replay (FORCE-04). */
public record MissedError(Identity seat, Identity solver) {}
