/** Turns users' files into canonical examples: infers a schema, encodes, shuffles, splits and shards. */
@NullMarked
package computer.autonet.adapter.data.dataset;

import org.jspecify.annotations.NullMarked;
