/** The web console on a user's machine, which reads the network through a verifying client. */
@NullMarked
package computer.autonet.service.console;

import org.jspecify.annotations.NullMarked;
