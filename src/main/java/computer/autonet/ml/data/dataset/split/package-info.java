/** Shuffles examples, and divides them into shards and a validation set (DATA-10). */
@NullMarked
package computer.autonet.ml.data.dataset.split;

import org.jspecify.annotations.NullMarked;
