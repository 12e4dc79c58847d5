/** Estimates how long each duty takes, for deadlines and for a participant's check of its own speed. */
@NullMarked
package computer.autonet.engine.work.training.timing;

import org.jspecify.annotations.NullMarked;
