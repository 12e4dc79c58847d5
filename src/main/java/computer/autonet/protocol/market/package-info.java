/** The rules of paid inference (docs/spec/market.md). */
@NullMarked
package computer.autonet.protocol.market;

import org.jspecify.annotations.NullMarked;
