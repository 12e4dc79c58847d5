/** The commands of inference markets. */
@NullMarked
package computer.autonet.app.market;

import org.jspecify.annotations.NullMarked;
