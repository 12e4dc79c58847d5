/** Chooses and steers the trials of {@code train --search}. */
@NullMarked
package computer.autonet.service.train.search;

import org.jspecify.annotations.NullMarked;
