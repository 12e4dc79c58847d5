/** The JSON requests and answers of inference markets, for every model family. */
@NullMarked
package computer.autonet.ml.inference;

import org.jspecify.annotations.NullMarked;
