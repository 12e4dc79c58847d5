/** Runs the training participants of a node or worker, and reports their progress. */
@NullMarked
package computer.autonet.service.work;

import org.jspecify.annotations.NullMarked;
