/** The commands of inference markets. */
@NullMarked
package computer.autonet.cli.market;

import org.jspecify.annotations.NullMarked;
