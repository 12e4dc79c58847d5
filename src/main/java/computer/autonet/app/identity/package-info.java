/** The {@code id} commands (docs/identity.md). */
@NullMarked
package computer.autonet.app.identity;

import org.jspecify.annotations.NullMarked;
