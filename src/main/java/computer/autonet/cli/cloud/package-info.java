/** The {@code cloud} commands (docs/cloud.md). */
@NullMarked
package computer.autonet.cli.cloud;

import org.jspecify.annotations.NullMarked;
