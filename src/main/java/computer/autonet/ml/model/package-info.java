/** The toolkit for model families of determinism class {@code cpu-2} (docs/spec/kernels.md). Each family has a subpackage. */
@NullMarked
package computer.autonet.ml.model;

import org.jspecify.annotations.NullMarked;
