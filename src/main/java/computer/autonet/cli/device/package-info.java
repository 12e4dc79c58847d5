/** The choice and the check of a GPU. */
@NullMarked
package computer.autonet.cli.device;

import org.jspecify.annotations.NullMarked;
