package computer.autonet.protocol.task;

/**
 * The term that makes a project's result the round with the lowest validation loss, instead of its last round (BEST-01).
 *
 * @param patience the project stops after this many rounds without a lower loss; 0 runs all rounds
 */
public record BestRound(int patience) {}
