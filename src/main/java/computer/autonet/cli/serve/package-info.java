/** The {@code serve} command (docs/inference/serving.md). */
@NullMarked
package computer.autonet.cli.serve;

import org.jspecify.annotations.NullMarked;
