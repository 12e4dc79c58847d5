/** A member's side of {@code train --federation}, and the study file that the members share. */
@NullMarked
package computer.autonet.service.train.federation;

import org.jspecify.annotations.NullMarked;
