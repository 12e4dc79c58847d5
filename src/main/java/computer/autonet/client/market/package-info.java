/** The buyer's side of an inference market. */
@NullMarked
package computer.autonet.client.market;

import org.jspecify.annotations.NullMarked;
