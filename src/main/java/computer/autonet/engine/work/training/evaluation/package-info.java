/** Measures and averages the updates of a round, and computes a coordinator's vote. */
@NullMarked
package computer.autonet.engine.work.training.evaluation;

import org.jspecify.annotations.NullMarked;
