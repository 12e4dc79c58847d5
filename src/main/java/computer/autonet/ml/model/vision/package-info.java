/** Pretrained image models, frozen, with a trained head. */
@NullMarked
package computer.autonet.ml.model.vision;

import org.jspecify.annotations.NullMarked;
