/** Turns users' files into canonical examples: infers a schema, encodes, shuffles, splits and shards. */
@NullMarked
package computer.autonet.ml.data.dataset;

import org.jspecify.annotations.NullMarked;
