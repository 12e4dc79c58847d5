/** Lists folders of images, and decodes each to upright pixels of a fixed size. */
@NullMarked
package computer.autonet.ml.data.image;

import org.jspecify.annotations.NullMarked;
