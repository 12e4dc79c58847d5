/** The {@code cloud} commands (docs/network/cloud.md). */
@NullMarked
package computer.autonet.cli.cloud;

import org.jspecify.annotations.NullMarked;
