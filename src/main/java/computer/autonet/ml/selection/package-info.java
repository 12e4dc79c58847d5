/** Chooses and builds the model that a training starts from. */
@NullMarked
package computer.autonet.ml.selection;

import org.jspecify.annotations.NullMarked;
