/** Tensor operators and automatic differentiation of determinism class {@code cpu-2} (docs/spec/kernels.md). */
@NullMarked
package computer.autonet.ml.tensor;

import org.jspecify.annotations.NullMarked;
