/** Interfaces for keystores. */
@NullMarked
package computer.autonet.port.keys;

import org.jspecify.annotations.NullMarked;
