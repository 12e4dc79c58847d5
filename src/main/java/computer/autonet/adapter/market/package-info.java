/** The JSON requests and answers of inference markets, for every model family. */
@NullMarked
package computer.autonet.adapter.market;

import org.jspecify.annotations.NullMarked;
