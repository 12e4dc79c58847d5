/** Jurors that vote automatically. */
@NullMarked
package computer.autonet.engine.governance.jury;

import org.jspecify.annotations.NullMarked;
