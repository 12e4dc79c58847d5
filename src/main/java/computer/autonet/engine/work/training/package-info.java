/** The training duties of proposers, solvers, coordinators and aggregators. */
@NullMarked
package computer.autonet.engine.work.training;

import org.jspecify.annotations.NullMarked;
