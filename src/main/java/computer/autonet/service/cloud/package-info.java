/** The safe cloud's provider and watcher (docs/network/cloud.md). */
@NullMarked
package computer.autonet.service.cloud;

import org.jspecify.annotations.NullMarked;
