/** The programs that operate a bridge: signer, relayer, watcher and referee. Each does what is due in one blocking {@code turn}. */
@NullMarked
package computer.autonet.engine.bridge;

import org.jspecify.annotations.NullMarked;
