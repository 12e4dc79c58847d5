/** Keeps a cluster of nodes on Kubernetes: what it needs next, and who does that. */
@NullMarked
package computer.autonet.service.kubernetes;

import org.jspecify.annotations.NullMarked;
