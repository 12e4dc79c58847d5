package computer.autonet.api;

/**
 * A project that a network trains without its owner.
 *
 * @param id for {@link TrainOptions#resume}; that of the proposal while a circle has not decided
 * @param json the output of {@code train --detach --json}
 */
public record FundedProject(String id, String json) {}
