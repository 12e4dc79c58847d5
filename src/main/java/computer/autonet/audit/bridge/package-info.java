/** Derives a bridge's checkpoints from the logs. Signers, watchers, referees, exits and {@code verify --rpc} all use this one derivation. */
@NullMarked
package computer.autonet.audit.bridge;

import org.jspecify.annotations.NullMarked;
