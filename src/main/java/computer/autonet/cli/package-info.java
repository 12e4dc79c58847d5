/** All product commands, with a subpackage per feature (docs/reference/cli.md). */
@NullMarked
package computer.autonet.cli;

import org.jspecify.annotations.NullMarked;
