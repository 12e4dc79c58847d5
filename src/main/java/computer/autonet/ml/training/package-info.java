/** The trainer of nodes and workers, which passes each model to its family or to the built-in networks. */
@NullMarked
package computer.autonet.ml.training;

import org.jspecify.annotations.NullMarked;
