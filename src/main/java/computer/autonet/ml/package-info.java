/** The machine learning library: tensors, model families, data readers, training and inference. */
@NullMarked
package computer.autonet.ml;

import org.jspecify.annotations.NullMarked;
