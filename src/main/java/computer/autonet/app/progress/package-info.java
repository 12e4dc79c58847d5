/** Progress output of long-running commands. */
@NullMarked
package computer.autonet.app.progress;

import org.jspecify.annotations.NullMarked;
