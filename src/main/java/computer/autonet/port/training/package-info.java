/** Interfaces and values for training and evaluating models. */
@NullMarked
package computer.autonet.port.training;

import org.jspecify.annotations.NullMarked;
