/** The providers and jurors of inference markets. */
@NullMarked
package computer.autonet.engine.market;

import org.jspecify.annotations.NullMarked;
