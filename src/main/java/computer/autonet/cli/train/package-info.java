/** The commands {@code train}, {@code predict} and {@code data}: from a data file to a verified model folder and its predictions. */
@NullMarked
package computer.autonet.cli.train;

import org.jspecify.annotations.NullMarked;
