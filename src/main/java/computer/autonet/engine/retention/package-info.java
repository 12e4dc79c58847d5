/** Decides which blobs of settled projects a node may delete (docs/spec/retention.md). */
@NullMarked
package computer.autonet.engine.retention;

import org.jspecify.annotations.NullMarked;
