/** Runs a training from its options to a saved model: locally, on a network or in a federation. */
@NullMarked
package computer.autonet.service.train;

import org.jspecify.annotations.NullMarked;
