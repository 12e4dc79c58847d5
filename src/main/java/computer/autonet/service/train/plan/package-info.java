/** Turns options and data into the jobs of a training, and estimates their time and price. */
@NullMarked
package computer.autonet.service.train.plan;

import org.jspecify.annotations.NullMarked;
