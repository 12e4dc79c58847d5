/** The operators of class {@code cpu-2} on the CPU, with automatic differentiation. */
@NullMarked
package computer.autonet.ml.tensor.cpu;

import org.jspecify.annotations.NullMarked;
