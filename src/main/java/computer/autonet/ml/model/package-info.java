/** What the model families of determinism class {@code cpu-2} share (docs/spec/kernels.md). Each family has a subpackage. */
@NullMarked
package computer.autonet.ml.model;

import org.jspecify.annotations.NullMarked;
