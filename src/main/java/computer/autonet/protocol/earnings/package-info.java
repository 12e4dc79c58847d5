/** Explains an account's earnings and penalties from the logs (HTTP-20). It decides nothing. */
@NullMarked
package computer.autonet.protocol.earnings;

import org.jspecify.annotations.NullMarked;
