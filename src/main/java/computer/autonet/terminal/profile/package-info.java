/** The user's saved connections, with their pins and trusted checkpoints (INVITE-09). */
@NullMarked
package computer.autonet.terminal.profile;

import org.jspecify.annotations.NullMarked;
