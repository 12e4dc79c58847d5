/** Prints a command's result and progress. Only commands use it: a service returns typed results. */
@NullMarked
package computer.autonet.terminal.output;

import org.jspecify.annotations.NullMarked;
