/** Commands for training projects, their rounds and their models. */
@NullMarked
package computer.autonet.cli.project;

import org.jspecify.annotations.NullMarked;
