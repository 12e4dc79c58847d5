/** The computation that providers sell and jurors repeat. */
@NullMarked
package computer.autonet.port.market;

import org.jspecify.annotations.NullMarked;
