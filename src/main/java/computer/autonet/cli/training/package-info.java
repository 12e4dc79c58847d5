/** Commands for training projects, their rounds and their models. */
@NullMarked
package computer.autonet.cli.training;

import org.jspecify.annotations.NullMarked;
