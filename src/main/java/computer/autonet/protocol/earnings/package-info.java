/** Explains an account's earnings and penalties from the logs (GATE-32). It decides nothing. */
@NullMarked
package computer.autonet.protocol.earnings;

import org.jspecify.annotations.NullMarked;
