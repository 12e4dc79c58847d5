/** Serves certified states, and starts the validators' log from one. */
@NullMarked
package computer.autonet.engine.sync;

import org.jspecify.annotations.NullMarked;
