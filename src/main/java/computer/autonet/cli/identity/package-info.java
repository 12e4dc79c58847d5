/** The {@code id} commands (docs/network/identity.md). */
@NullMarked
package computer.autonet.cli.identity;

import org.jspecify.annotations.NullMarked;
