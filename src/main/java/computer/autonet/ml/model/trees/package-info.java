/** Gradient-boosted decision trees. */
@NullMarked
package computer.autonet.ml.model.trees;

import org.jspecify.annotations.NullMarked;
