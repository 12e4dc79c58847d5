/** The owner's side of {@code train --bounty}. */
@NullMarked
package computer.autonet.service.train.bounty;

import org.jspecify.annotations.NullMarked;
