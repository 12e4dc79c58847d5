/** Proxies and certificate authorities for connections that leave the cluster (docs/proxies.md). Start at {@link Outbound}. */
@NullMarked
package computer.autonet.support.net;

import org.jspecify.annotations.NullMarked;
