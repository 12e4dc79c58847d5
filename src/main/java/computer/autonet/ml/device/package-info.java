/** Runs inference and LoRA training on a GPU, with the bits of class {@code cpu-2}. */
@NullMarked
package computer.autonet.ml.device;

import org.jspecify.annotations.NullMarked;
