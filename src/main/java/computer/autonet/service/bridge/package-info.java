/** A bridge's services: a node's signer and relayer, claims, and the publication of projects. */
@NullMarked
package computer.autonet.service.bridge;

import org.jspecify.annotations.NullMarked;
