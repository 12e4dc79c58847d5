/** Implements the operators of LoRA training on an OpenCL device, with the bits of class {@code cpu-2}. */
@NullMarked
package computer.autonet.ml.training.opencl;

import org.jspecify.annotations.NullMarked;
