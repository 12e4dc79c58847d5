/** The safe cloud's provider, watcher and commands (docs/cloud.md). */
@NullMarked
package computer.autonet.app.cloud;

import org.jspecify.annotations.NullMarked;
