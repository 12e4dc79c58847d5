/** Forwards requests for certified states between the nodes of a cluster. */
@NullMarked
package computer.autonet.peer.state;

import org.jspecify.annotations.NullMarked;
