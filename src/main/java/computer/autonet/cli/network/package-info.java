/** Commands for invitations and profiles. */
@NullMarked
package computer.autonet.cli.network;

import org.jspecify.annotations.NullMarked;
