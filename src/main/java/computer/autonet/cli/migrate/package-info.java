/** The {@code migrate} command. */
@NullMarked
package computer.autonet.cli.migrate;

import org.jspecify.annotations.NullMarked;
