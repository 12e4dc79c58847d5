/** Encodes cells, texts and labels as a model's examples, by the preprocessing that the model stores. */
@NullMarked
package computer.autonet.ml.data.dataset.encode;

import org.jspecify.annotations.NullMarked;
