/** What a bounty has awarded, and to whom (BOUNTY-08). */
@NullMarked
package computer.autonet.protocol.project.bounty;

import org.jspecify.annotations.NullMarked;
