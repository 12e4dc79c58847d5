/** The train command: from a data file to a verified model folder. */
@NullMarked
package computer.autonet.app.train;

import org.jspecify.annotations.NullMarked;
