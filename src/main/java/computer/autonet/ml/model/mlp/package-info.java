/** Multilayer perceptrons. */
@NullMarked
package computer.autonet.ml.model.mlp;

import org.jspecify.annotations.NullMarked;
