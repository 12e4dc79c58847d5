/** Client code that other packages share, and that is no part of the stable API. */
@NullMarked
package computer.autonet.client.internal;

import org.jspecify.annotations.NullMarked;
