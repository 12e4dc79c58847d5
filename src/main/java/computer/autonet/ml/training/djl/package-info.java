/** Loads PyTorch through DJL, and implements the operators of {@code ml.tensor} on it for work that is not replayed. */
@NullMarked
package computer.autonet.ml.training.djl;

import org.jspecify.annotations.NullMarked;
