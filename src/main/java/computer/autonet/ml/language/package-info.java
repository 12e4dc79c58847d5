/** Text generation with the model family {@code llama}: sampling, streaming and stop strings. */
@NullMarked
package computer.autonet.ml.language;

import org.jspecify.annotations.NullMarked;
