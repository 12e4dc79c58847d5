/** Progress output of long-running commands. */
@NullMarked
package computer.autonet.cli.progress;

import org.jspecify.annotations.NullMarked;
