/** Options, sessions, parsing and output that all client commands share. */
@NullMarked
package computer.autonet.cli.common;

import org.jspecify.annotations.NullMarked;
