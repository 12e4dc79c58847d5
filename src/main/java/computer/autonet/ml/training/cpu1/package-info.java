/** The built-in grey-image networks of determinism class {@code cpu-1}, on PyTorch. New models belong in {@code ml.model}. */
@NullMarked
package computer.autonet.ml.training.cpu1;

import org.jspecify.annotations.NullMarked;
