/** Replays a solver's training, for coordinators, checkers, challengers and jurors. */
@NullMarked
package computer.autonet.engine.work.training.replay;

import org.jspecify.annotations.NullMarked;
