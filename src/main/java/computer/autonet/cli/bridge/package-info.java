/** The {@code bridge} commands and a node's bridge service, which connect the cluster's client to the chain adapter. */
@NullMarked
package computer.autonet.cli.bridge;

import org.jspecify.annotations.NullMarked;
