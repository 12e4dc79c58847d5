/** Creates a training's projects exactly once, on this machine or on a network, and follows them to their end. */
@NullMarked
package computer.autonet.service.train.run;

import org.jspecify.annotations.NullMarked;
