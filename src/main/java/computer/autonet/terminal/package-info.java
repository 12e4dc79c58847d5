/** Options, sessions, parsing and output that commands and services share. */
@NullMarked
package computer.autonet.terminal;

import org.jspecify.annotations.NullMarked;
