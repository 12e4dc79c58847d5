/** The command {@code infer}, and the flags that {@code predict} shares with it. */
@NullMarked
package computer.autonet.cli.infer;

import org.jspecify.annotations.NullMarked;
