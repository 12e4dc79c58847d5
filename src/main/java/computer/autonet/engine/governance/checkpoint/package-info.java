/** Certifies the network's logs, and follows certified checkpoints as a light client (docs/spec/certificate.md). */
@NullMarked
package computer.autonet.engine.governance.checkpoint;

import org.jspecify.annotations.NullMarked;
