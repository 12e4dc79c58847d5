/** Small convolutional networks for images. */
@NullMarked
package computer.autonet.ml.model.cnn;

import org.jspecify.annotations.NullMarked;
