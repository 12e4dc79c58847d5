/** Proxies and certificate authorities for connections that leave the cluster (docs/install.md). Start at {@link Egress}. */
@NullMarked
package computer.autonet.support.net;

import org.jspecify.annotations.NullMarked;
