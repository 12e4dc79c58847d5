/** The cluster's side of a bridge to an EVM chain: deposits, withdrawals and the votes of its signers (docs/spec/bridge.md). */
@NullMarked
package computer.autonet.protocol.bridge;

import org.jspecify.annotations.NullMarked;
