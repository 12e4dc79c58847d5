/** The {@code serve} command (docs/serving.md). */
@NullMarked
package computer.autonet.cli.serve;

import org.jspecify.annotations.NullMarked;
