/** Runs {@code train} and {@code predict} for a parent process, over standard input and output (docs/spec/cli.md). */
@NullMarked
package computer.autonet.cli.pipe;

import org.jspecify.annotations.NullMarked;
