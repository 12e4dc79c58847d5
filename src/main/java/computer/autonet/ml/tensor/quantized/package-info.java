/** Matrices of 4-bit and 8-bit weights, and the products with them (KERNEL-16, KERNEL-17). */
@NullMarked
package computer.autonet.ml.tensor.quantized;

import org.jspecify.annotations.NullMarked;
