/** The {@code id} commands (docs/identity.md). */
@NullMarked
package computer.autonet.cli.identity;

import org.jspecify.annotations.NullMarked;
